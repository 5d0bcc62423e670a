// What is asked of a cluster that others use and work on, before its first fault.
import type { Text } from "../../text/say.ts";
import type { FromMessage } from "../records/recorded.ts";

/** A controller that acts on what a drill does. */
export interface Healer {
  /** Kind and name as its owner knows it. */
  readonly name: Text;
  /** What makes it act. `anything`: it does not ask whether a drill is on. */
  readonly actsOn: "silent-node" | "drained-node" | "changed-workload" | "anything";
  /** How long that has to last before it acts; null when that cannot be read, and may be at any time. */
  readonly actsAfterMs: number | null;
  /** The machine is deleted, replaced or written anew: nothing on it can be undone afterwards. */
  readonly deletes: boolean;
  /** How a person pauses it, in the imperative. */
  readonly pause: Text;
}

/** How far a machine's clock is ahead of the runner's, give or take `withinMs`. */
export interface ClockOffset {
  readonly node: string;
  readonly offsetMs: number;
  readonly withinMs: number;
}

export interface Circumstances {
  readonly clocks: readonly ClockOffset[];
  /** What is being rolled out or upgraded just now, one phrase each. */
  readonly underWay: readonly Text[];
  readonly healers: readonly Healer[];
  /** What could not be asked, and why, one phrase each. */
  readonly notAsked: readonly Text[];
  /** Set for a list above that is incomplete, and so doesn't show that there is nothing. */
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
  /** What the drill is called, for people who wonder what is going on. */
  readonly drill?: string;
  /** Takes it from a runner that is gone, as `recover` does. Otherwise that refuses as well: a fault may still be in. */
  readonly takeOver: boolean;
  /** Called when somebody stops the run from the cluster, by deleting or annotating its lease. */
  readonly onStop?: (why: Text) => void;
  /** The run may bring back data from before its lease, so a missing lease is no request to stop. */
  readonly mayLoseLease?: boolean;
}

/** A cluster is taken for one run, for all runners to see, until this is disposed of. */
export interface Claim extends AsyncDisposable, FromMessage {
  /** Where it is written down. */
  readonly detail: string;
}

export interface Precautions {
  /** Throws LOCKED, naming the run that has the cluster. */
  readonly claim: (claimant: Claimant, signal: AbortSignal) => Promise<Claim>;
  /** Looks, and changes nothing. */
  readonly findings: (signal: AbortSignal) => Promise<Circumstances>;
}
