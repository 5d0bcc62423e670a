// The facts about a workload that failed a drill, from which the other files in this folder find
// the likely causes.

import type { Disruption } from "../../../../core/application/disruption.ts";
import type { WorkloadLimits } from "../../../../core/application/workload-settings.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import type { ProbeError } from "../../../../core/records/probe-error.ts";
import type { Span } from "../../../../measure/spans.ts";
import type { PodDiagnosis } from "../../core/records.ts";
import type { PodPhase } from "../pod-history.ts";
import type { FailedRequest } from "./failed-requests.ts";

/** What happened to one workload from the fault on. */
export interface Course {
  /** Its settings and pods before the fault. */
  readonly traits: WorkloadTraits;
  /** Empty if the run did not record its pods. */
  readonly history: readonly PodPhase[];
  /** The times without a ready pod. */
  readonly outages: readonly Span[];
  /** The outages that began as a pod crashed or turned unready, although the fault had spared it. */
  readonly stalls: readonly Span[];
  /** In the order in which they were sent. */
  readonly requests: readonly FailedRequest[];
}

export interface Failure extends Course {
  /** From the suite. */
  readonly limits?: WorkloadLimits | undefined;
  /** Undefined if no fault reached its pods. */
  readonly type: Disruption["type"] | undefined;
  readonly faultAtMs: number;
  /** The start of the release's next step, or Infinity. */
  readonly untilMs: number;
  /** Its settings before the run. In a release's step, `traits` are those of that step. */
  readonly initial: WorkloadTraits;
  /** The settings of its newest release, which advice must fit. */
  readonly manifest: WorkloadTraits;
  /** The release to which the run changed last, if it changed any. */
  readonly release: "old" | "new" | undefined;
  readonly lostNodes: readonly string[];
  /** A page that suits a readiness probe; null if none was asked. */
  readonly path: string | null;
  /** Its pods could not be evicted or replaced. */
  readonly isStuck: boolean;
  readonly isCrashLooping: boolean;
  readonly diagnoses: readonly PodDiagnosis[];
  /** The exact statuses that the run's probes got. A sample has only a status's class. */
  readonly probeErrors: readonly ProbeError[];
  /** What happened to the application's other workloads. */
  readonly others: readonly Course[];
}
