// The sentinel writer: numbered writes, each sent once, so that afterwards it can be said which acknowledged ones are gone.

import { WRITE, type WriteCode } from "../core/probe.ts";
import type { SentinelWrite } from "../core/records/event.ts";
import { sentinelKey, sentinelValue, tenths } from "./protocol.ts";

/** One attempt, ended by its own deadline. */
export type Put = (key: string, value: string) => Promise<{ readonly revision: number }>;

export interface SentinelOptions {
  readonly prefix: string;
  readonly members: readonly string[];
  /** One attempt at one member, ended by its own deadline. */
  readonly put: (member: string, key: string, value: string) => Promise<{ readonly revision: number }>;
  readonly classify: (error: unknown) => WriteCode;
  /** ms since the run's start. */
  readonly nowMs: () => number;
  readonly report: (write: SentinelWrite) => void;
}

export interface Sentinel {
  /** Sends the next write, through `put` instead of the writer's own member where that is given. Reports when its outcome is known, and gives the error. */
  readonly write: (put?: Put) => Promise<{ readonly error: unknown } | null>;
  /** The member that the next write goes to. */
  readonly member: () => string;
}

/** Writes go to one member until one fails there, then to the next. Nothing is sent twice. */
export function sentinelWriter(options: SentinelOptions): Sentinel {
  const { members } = options;
  let seq = 0;
  let current = 0;
  const member = (): string => members[current % members.length] ?? "";
  return {
    member,
    write: async (put) => {
      seq += 1;
      const mine = seq;
      const to = current;
      const sentMs = tenths(options.nowMs());
      let code: WriteCode = WRITE.acked;
      let revision = 0;
      let failed: { readonly error: unknown } | null = null;
      const [key, value] = [sentinelKey(options.prefix, mine), sentinelValue(mine, sentMs)];
      try {
        revision = (await (put === undefined ? options.put(member(), key, value) : put(key, value))).revision;
      } catch (error) {
        failed = { error };
        code = options.classify(error);
        // Many writes may be in flight at a member that stopped answering: only the first failure moves on.
        if (current === to) current += 1;
      }
      options.report([mine, code, revision, sentMs, tenths(options.nowMs())]);
      return failed;
    },
  };
}
