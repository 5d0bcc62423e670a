/** An operation's effect on the pods of workloads. */
export interface Disruption {
  readonly type: "restart" | "crash" | "eviction" | "node" | "upgrade" | "rollback";
  /** Workloads and pods are "NAMESPACE/NAME". */
  readonly workloads?: readonly string[];
  readonly pods?: readonly string[];
  readonly nodes?: readonly string[];
  /** All pods of a store die at once. That concerns its clients too, and no replica can help. */
  readonly isWholeStore?: true;
  /** The team's change chose the workloads, so it need not reach all that are selected. */
  readonly isTeamChange?: true;
  /** Workloads or pods that the operation could not replace, through their own fault. */
  readonly stuck?: readonly string[];
  /** Workloads whose new pod no node took, which a larger cluster might have. */
  readonly unplaced?: readonly string[];
}
