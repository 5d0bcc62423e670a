// The runner's client for the pod that writes numbered test rows to a deployed application's
// databases, once that pod is running.
import { createError } from "../../../../core/errors.ts";
import { type Dial, openLineLink } from "../../../../probes/service/link.ts";
import { say } from "../../../../text/say.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import { deadline, every } from "../../../../util/clock.ts";
import type { StoreWriter } from "../../core/store-writer.ts";
import { CHECK_WITHIN_MS, type Load, type Question, type Reply } from "./protocol.ts";

export const SILENCE_MS = 30_000;
const PING_EVERY_MS = 5000;
/** A command that was told to stop must end within seconds. */
const CLEAN_WITHIN_MS = 3000;

export type Ask = (question: Question | Load, signal: AbortSignal) => Promise<Reply>;

/**
 * Returns the function that asks the pod. Each question has its own connection, so that a store
 * that hangs delays no other.
 */
export function askOver(dial: Dial, token: string): Ask {
  return async (question, signal) => {
    using link = openLineLink<Question | Load, Reply>(dial, token, ({ op }) =>
      op === "ping" || op === "update" ? 0 : CHECK_WITHIN_MS,
    );
    return await link.ask(question, signal).catch(() => {
      signal.throwIfAborted();
      return link.ask(question, signal);
    });
  };
}

export function remoteWriter(send: Ask): StoreWriter {
  const ask: Ask = async (question, signal) => {
    const { error, ...reply } = await send(question, signal);
    if (error !== undefined) throw createError(error.code, error.said, error.advice);
    return reply;
  };
  const ended = new AbortController();
  const pings = every(PING_EVERY_MS, () => void bestEffort(ask({ op: "ping" }, ended.signal)));
  const received = new Map<string, number>();
  let lastId = 0;
  return {
    start: async (store, access, signal) => {
      await ask({ op: "start", id: ++lastId, store, access }, signal);
    },
    update: async (store, access, signal) => {
      await ask({ op: "update", id: ++lastId, store, access }, signal);
    },
    check: async (store, signal) => {
      const id = ++lastId;
      const { check } = await ask(
        { op: "check", id, store, received: received.get(store) ?? null },
        signal,
      );
      if (check === undefined) throw createError("USAGE", say`no rows were written to "${store}"`);
      received.set(store, id);
      return check;
    },
    readTables: async (store, request, signal) => {
      const { tables } = await ask({ op: "tables", id: ++lastId, store, request }, signal);
      if (tables === undefined) throw createError("USAGE", say`no rows were written to "${store}"`);
      return tables;
    },
    [Symbol.asyncDispose]: async () => {
      pings[Symbol.dispose]();
      ended.abort();
      using limit = deadline(say`cleaning up`, CLEAN_WITHIN_MS);
      await bestEffort(ask({ op: "clean" }, limit.signal));
    },
  };
}
