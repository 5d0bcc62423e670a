// The state of the leases of nodes and leaders, from one fault until the next.

/** The subjects of a lost heartbeat's harm, by which `spec.accept` names it. */
export const NODE_LEASES = "node-leases";
export const LEADER_LEASES = "leader-leases";

/** A leader's lease that stood still from a fault until its undo. */
export interface LeaderGap {
  readonly role: "controller-manager" | "scheduler";
  readonly silentMs: number;
  /** Set if a standby could still have taken over. */
  readonly neededHoldMs?: number;
}

/** A large cluster has thousands of nodes, so only the first few are named. */
export interface NodeGroup {
  readonly count: number;
  readonly names: readonly string[];
  /** The longest that one of them went without a renewal. */
  readonly silentMs: number;
}

export interface LeasesChecked {
  readonly step: string;
  /** Nodes that were renewing their lease before the fault, other than its victims. */
  readonly watched: number;
  readonly lost?: NodeGroup & {
    /** One of them was still silent when the undo began, so the real extent is unknown. */
    readonly untilUndo?: true;
    /** One of them was still silent at the end of the run. */
    readonly lasts?: true;
    /** One whose kubelet knows only an API server that the fault took down. */
    readonly tied?: { readonly node: string; readonly server: string };
  };
  /** The undo came before these had either renewed, or been silent for too long. */
  readonly undecided?: NodeGroup & { readonly neededHoldMs: number };
  /** The hold was meant to last until no node or leader is undecided. */
  readonly isDue?: true;
  /** These were lost, but were also removed from the cluster. */
  readonly removed?: NodeGroup;
  readonly leaderless?: readonly LeaderGap[];
  /** Leases could not be read when it mattered, or are renewed too rarely. */
  readonly isUnchecked?: true;
}
