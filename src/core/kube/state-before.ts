// What was wrong with a cluster before a run's first fault. Firedrill's own probes and checks hold
// the run to no worse than that.

import { z } from "zod";
import type { AlreadyDown } from "../records/down.ts";
import type { KubeMeta } from "./objects.ts";
import type { WorkloadStatus } from "./workload-status.ts";

export interface StateBefore {
  readonly alreadyDown: readonly AlreadyDown[];
  /** The pods that were not ready, or kept crashing. */
  readonly brokenPods: readonly Pick<KubeMeta, "namespace" | "name" | "labels">[];
}

export const asBeforeField = z
  .boolean()
  .optional()
  .describe("Ask for no more than worked before the run's first fault.");

/** Finds a node or workload among those that were already down. */
export function findAlreadyDown(
  alreadyDown: readonly AlreadyDown[] | undefined,
  kind: AlreadyDown["kind"],
  name: string,
): AlreadyDown | undefined {
  return alreadyDown?.find((each) => each.name === name && each.kind === kind);
}

/** Lowers the pods that a workload has to have to those that it had. */
export function capByBefore(status: WorkloadStatus, was: AlreadyDown | undefined): WorkloadStatus {
  return was === undefined
    ? status
    : { ...status, desired: Math.min(status.desired, was.had), observed: true };
}
