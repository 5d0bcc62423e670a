// The end of a rollout, as `kubectl rollout status` decides it.
import type { DaemonSet, Workload } from "./objects.ts";
import { type FoundWorkload, isFullyAvailable, readWorkloadStatus } from "./workload-status.ts";

/** Whether all pods are available and have the current template. */
export function isRolledOut({ kind, object }: FoundWorkload): boolean {
  const availability = readWorkloadStatus(kind, object);
  if (!isFullyAvailable(availability)) return false;
  const { spec, status } = object as Workload & DaemonSet;
  // Such a workload keeps its old pods until they are deleted.
  if (spec?.updateStrategy?.type === "OnDelete" || spec?.paused === true) return true;
  const { updatedReplicas = 0, updatedNumberScheduled = 0, replicas = 0 } = status ?? {};
  if (kind === "daemonsets") return updatedNumberScheduled >= availability.desired;
  const heldBack = spec?.updateStrategy?.rollingUpdate?.partition ?? 0;
  return updatedReplicas + heldBack >= Math.max(availability.desired, replicas);
}
