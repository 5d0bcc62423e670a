// Messages between the runner's thread and the probe worker. Plain data.

import type { DataLedgerCheck } from "../core/data/data-ledger.ts";
import type { ProbeSpec } from "../core/probe.ts";
import type { AlreadyDown } from "../core/records/down.ts";
import type { ProbeRow, Sample, SentinelWrite } from "../core/records/event.ts";
import type { ProbeError } from "../core/records/probe-error.ts";
import type { Surroundings } from "../core/target/surroundings.ts";
import type { Connection } from "../core/target/target.ts";
import type { Text } from "../text/say.ts";

export interface ProbeSetup {
  readonly connection: Connection;
  /** Voting members the target should have. */
  readonly expectedVoters: number;
  /** Members that a change means to remove. They are not among the expected voters. */
  readonly leaving?: readonly string[];
  readonly alreadyDown?: readonly AlreadyDown[] | undefined;
  readonly probes: readonly ProbeSpec[];
  readonly sentinel: { readonly everyMs: number; readonly deadlineMs: number } | null;
  readonly runId: string;
  /** Monotonic clock value at the run's start. All times are ms since then. */
  readonly monoAnchorMs: number;
  readonly batchEveryMs: number;
  /** Reports where each answer came from. */
  readonly tellsAnswers?: boolean;
  /** For probes that run commands, or take a password from the environment. */
  readonly shell?:
    | {
        readonly surroundings: Surroundings;
        readonly env: Readonly<Record<string, string | undefined>>;
      }
    | undefined;
}

export type FromWorker =
  | { readonly type: "ready"; readonly rows: readonly ProbeRow[] }
  | {
      readonly type: "batch";
      readonly samples: readonly { readonly row: number; readonly shots: readonly Sample[] }[];
      readonly writes: readonly SentinelWrite[];
    }
  | { readonly type: "stall"; readonly fromMs: number; readonly toMs: number }
  /**
   * An endpoint went down or came back, or the leader changed, so the state is worth rereading now.
   */
  | { readonly type: "changed" }
  /** The reason a sample failed before the first fault. */
  | { readonly type: "failure"; readonly probe: string; readonly why: Text }
  | { readonly type: "serverError"; readonly error: ProbeError }
  | {
      readonly type: "answer";
      readonly probe: string;
      readonly answer: string;
      readonly atMs: number;
    }
  | { readonly type: "clock"; readonly probe: string; readonly errorMs: number }
  /** A probe's own process has ended, so it delivers no more samples. */
  | { readonly type: "lost"; readonly probe: string; readonly why: Text }
  | { readonly type: "error"; readonly line: Text; readonly advice?: Text | undefined }
  | { readonly type: "ledger"; readonly check: DataLedgerCheck }
  /** No unanswered write can land any more. */
  | { readonly type: "fenced" }
  | { readonly type: "stopped" };

export type ToWorker =
  | { readonly type: "start"; readonly setup: ProbeSetup }
  /**
   * "sampleAtFullRate" is sent around the injection or undo of a fault, and "faultAhead" just
   * before the baseline ends.
   */
  | { readonly type: "stop" | "sampleAtFullRate" | "faultAhead" };

/** Key prefix of a run's sentinel writer. */
export function sentinelPrefix(runId: string): string {
  return `/firedrill/${runId}/s/`;
}

/** The key of one sentinel write, zero-padded so that keys sort numerically. */
export function sentinelKey(prefix: string, seq: number): string {
  return `${prefix}${String(seq).padStart(10, "0")}`;
}

/** The value of one sentinel write: its number and when it was sent, ms since the run's start. */
export function sentinelValue(seq: number, sentMs: number): string {
  return `${seq}:${sentMs}`;
}

/** Milliseconds with one decimal, as the journal writes times. */
export function tenths(ms: number): number {
  return Math.round(ms * 10) / 10;
}
