// Precautions taken on a shared cluster before the first fault.
import type { Text } from "../../text/say.ts";
import type { FromMessage } from "../records/recorded.ts";

/** A controller that reacts to a drill's faults. */
export interface Healer {
  /** Kind and name, in the owner's terms. */
  readonly name: Text;
  /**
   * Its trigger. A failed machine is off, or fails a load balancer's health check. `anything` means
   * that it acts regardless of a drill.
   */
  readonly actsOn:
    | "silent-node"
    | "failed-machine"
    | "drained-node"
    | "changed-workload"
    | "anything";
  /** Time that the trigger must last before it acts; null if unknown, so it may act at any time. */
  readonly actsAfterMs: number | null;
  /** Set if a healer of silent nodes also takes drained ones. */
  readonly drainedAfterMs?: number | null;
  /** It can be turned off, but the API doesn't show whether it is. */
  readonly isAssumed?: true;
  /** It deletes, replaces or reimages the machine, after which nothing on it can be undone. */
  readonly deletes: boolean;
  /** Instructions for pausing it, in the imperative. */
  readonly pause: Text;
}

/** Offset of a machine's clock ahead of the runner's, ± `withinMs`. */
export interface ClockOffset {
  readonly node: string;
  readonly offsetMs: number;
  readonly withinMs: number;
}

export interface Circumstances {
  /** Only some namespaces were read, and no search for healers was made. */
  readonly isConfined?: true;
  readonly clocks: readonly ClockOffset[];
  /** Rollouts and upgrades in progress, one phrase each. */
  readonly underWay: readonly Text[];
  /** Rollouts that make no progress, one phrase each. They refuse no run. */
  readonly stuck?: readonly Text[];
  readonly healers: readonly Healer[];
  /** Checks that could not be made, with the reason, one phrase each. */
  readonly notAsked: readonly Text[];
  /** Marks a list above as incomplete, so that being empty proves nothing. */
  readonly unread?: { readonly underWay?: Unread; readonly healers?: Unread };
}

/** A read that failed. */
export interface Unread {
  readonly why: Text;
  /** A permission is missing. Otherwise the API failed on every try. */
  readonly isForbidden: boolean;
}

export interface Claimant {
  readonly run: string;
  readonly operator: string;
  /** The drill's title, shown to other users of the cluster. */
  readonly drill?: string;
  /**
   * Take over from a dead runner, as `recover` does. Without it such a claim is refused, since a
   * fault may still be active.
   */
  readonly takeOver: boolean;
  /** Called when a user stops the run by deleting or annotating its lease. */
  readonly onStop?: (why: Text) => void;
  /** The run may restore data that predates its lease, so a missing lease is not a stop request. */
  readonly mayLoseLease?: boolean;
}

/** One run's exclusive lock on a cluster, visible to all runners until it is disposed. */
export interface Claim extends AsyncDisposable, FromMessage {
  /** Location of the lock. */
  readonly detail: string;
}

export interface Precautions {
  /** Throws LOCKED, naming the run that holds the cluster. */
  readonly claim: (claimant: Claimant, signal: AbortSignal) => Promise<Claim>;
  /** Read-only. */
  readonly findings: (
    signal: AbortSignal,
    namespaces?: readonly string[],
  ) => Promise<Circumstances>;
}
