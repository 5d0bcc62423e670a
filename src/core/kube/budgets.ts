// What a PodDisruptionBudget asks for, as the disruption controller reckons it (pkg/controller/disruption, getExpectedPodCount).
import type { PodDisruptionBudget } from "./objects.ts";

/** Pods that must be healthy, out of how many that are meant to be. */
export interface Need {
  readonly expected: number;
  readonly needed: number;
}

/**
 * How many healthy pods a budget needs when `expected` are meant to be: their owners' replicas, or what there is for pods without one.
 * A percentage is rounded up, of `maxUnavailable` too.
 */
export function budgetNeed(budget: PodDisruptionBudget, expected: number): Need {
  const { minAvailable, maxUnavailable } = budget.spec ?? {};
  if (maxUnavailable !== undefined) return { expected, needed: Math.max(0, expected - scaled(maxUnavailable, expected)) };
  return { expected, needed: minAvailable === undefined ? 0 : scaled(minAvailable, expected) };
}

/** A number, or a percentage of `total` rounded up; 0 for what is neither. */
function scaled(value: number | string, total: number): number {
  if (typeof value === "number") return value;
  const percent = /^(\d+)%$/.exec(value)?.[1];
  // Whole numbers first: 0.07 * 100 is more than 7.
  return percent === undefined ? 0 : Math.ceil((Number(percent) * total) / 100);
}

/** Pods that are meant to be, as the controller last said; null when it has not reckoned with this budget yet, or saw no pod at all. */
export function expectedByStatus(budget: PodDisruptionBudget): number | null {
  const { expectedPods = 0, observedGeneration } = budget.status ?? {};
  const observed = observedGeneration !== undefined && observedGeneration >= (budget.metadata.generation ?? 0);
  // 0 also when every pod is gone: the controller finds owners through their pods.
  return observed && expectedPods > 0 ? expectedPods : null;
}
