// The live status of an undo that puts files back and restarts the processes that read them.
// Times are on this process's monotonic clock.

import type { Op } from "../operations/index.ts";

/** The live status of the data or the keys that one operation puts back. */
export type PutBack =
  /** They differ from the copy that was set aside. */
  | { readonly status: "pending" }
  /** There is no sign of a change, and no receipt. That alone proves nothing. */
  | { readonly status: "unknown" }
  /** A receipt shows that they are back. A process that started before `sinceMs` may be stale. */
  | {
      readonly status: "back";
      readonly sinceMs: number;
      /** Set if only the processes on this node load them. */
      readonly node?: string;
    };

export interface RestartStatus {
  /** One entry for each operation that puts something back. */
  readonly putBacks: readonly PutBack[];
  /** The running processes that the stops would end. */
  readonly processes: readonly { readonly node: string; readonly startedAtMs: number }[];
}

export interface RestartReader {
  /** Throws if any machine that these operations act on can't be read. */
  readonly read: (
    putBacks: readonly Op[],
    stops: readonly Op[],
    signal: AbortSignal,
  ) => Promise<RestartStatus>;
  /** Removes the receipts of one step, or of all steps if `tag` is null. */
  readonly removeReceipts: (tag: string | null, signal: AbortSignal) => Promise<void>;
}

/**
 * Name of a receipt in etcd's data, before the step's tag. The file is empty, moves with the data,
 * and has the time of etcd's last commit to the data that was discarded.
 */
export const DATA_RECEIPT = ".firedrill-back-";

/** The port of a control plane node's API server. */
export interface ApiPort {
  readonly node: string;
  readonly port: number;
}

/** Facts that are read before a fault, because the fault may hide or falsify them. */
export interface FixedFacts {
  readonly apiPorts?: readonly ApiPort[];
  /** The processes that the undo would stop, each with its pid and start time. */
  readonly processes?: readonly { readonly name: string; readonly identity: string }[];
}
