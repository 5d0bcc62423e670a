// What the eviction API makes of a pod and the budget that guards it: pkg/registry/core/pod/storage/eviction.go.
import { conditionOf, objectName, type Pod, type PodDisruptionBudget } from "./objects.ts";

/** How many pods may go now; 0 while the controller has not looked at the budget as it is. */
export function allowedNow(budget: PodDisruptionBudget | undefined): number {
  const { observedGeneration = -1, disruptionsAllowed = 0 } = budget?.status ?? {};
  return observedGeneration >= (budget?.metadata.generation ?? 0) ? disruptionsAllowed : 0;
}

/** Whether the API server lets this pod go without asking any budget (canIgnorePDB). */
export function needsNoBudget(pod: Pod): boolean {
  const phase = pod.status?.phase;
  return pod.metadata.deletionTimestamp !== undefined || phase === "Pending" || phase === "Succeeded" || phase === "Failed";
}

export function isPodReady(pod: Pod): boolean {
  return conditionOf(pod, "Ready")?.status === "True";
}

/**
 * Whether a pod that is not ready goes at no cost to its budget: by its policy, or because enough others are healthy. The policy counts from Kubernetes
 * 1.27 on (in 1.26 behind a feature gate); an API server that does not know it does not keep it, so whoever reads one may rely on it.
 */
export function goesUnhealthy(pod: Pod, budget: PodDisruptionBudget | undefined): boolean {
  if (budget === undefined || isPodReady(pod)) return false;
  const { currentHealthy = 0, desiredHealthy = 0 } = budget.status ?? {};
  return budget.spec?.unhealthyPodEvictionPolicy === "AlwaysAllow" || (desiredHealthy > 0 && currentHealthy >= desiredHealthy);
}

/** What would let a pod go that is not ready and that its budget keeps; empty for one that is ready. */
export function unhealthyCure(pod: Pod, budget: PodDisruptionBudget): string {
  if (isPodReady(pod) || needsNoBudget(pod) || goesUnhealthy(pod, budget)) return "";
  return `unready pods count as well unless ${objectName(budget)} has unhealthyPodEvictionPolicy: AlwaysAllow (Kubernetes 1.27)`;
}
