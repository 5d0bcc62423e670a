// What a run records about each pod's life, for its timeline. Times are ms since the run's start.

/** The journal's limit for each workload, so that one that churns doesn't crowd out the others. */
export const MAX_POD_CHANGES = 1000;

/**
 * - `cutOff`: the fault took its node down, and Kubernetes still called it ready.
 * - `unread`: its state could not be read, or there were too many changes to keep.
 */
export type LifeState =
  "starting" | "ready" | "unready" | "crashed" | "terminating" | "cutOff" | "unread";

export interface LifePhase {
  readonly state: LifeState;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface PodLife {
  /** A StatefulSet's pod that returns under the same name has a second life. */
  readonly pod: string;
  /** It appeared after the first fault. */
  readonly isNew: boolean;
  /** Of its containers, during the run. */
  readonly restarts: number;
  /** In time order, at most 40. */
  readonly phases: readonly LifePhase[];
}

export interface WorkloadPods {
  readonly workload: string;
  /** All its pods were ready whenever they were read, and none came or went. */
  readonly isUnchanged: boolean;
  /** All that were seen, of which `pods` has at most 12: those that changed first. */
  readonly count: number;
  readonly pods: readonly PodLife[];
}

declare module "../../../core/records/record.ts" {
  interface RunRecord<Words> {
    /** Absent unless the run followed an application's pods. */
    readonly podLives?: readonly WorkloadPods[];
  }
}

declare module "../../../core/records/event.ts" {
  interface EventsByOwner {
    /** The runner lost sight of the pods, or regained it. */
    readonly podLives: { readonly type: "pods.sight"; readonly data: { readonly isRead: boolean } };
  }
}
