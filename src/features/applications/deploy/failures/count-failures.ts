// Counts how often a Job or a pod has failed, and says when that is often enough to give it up.

import {
  CRASH_LIMITS,
  countRestarts,
  countStopped,
} from "../../../../core/kube/containers/crash-loop.ts";
import type { Waiting } from "../readiness.ts";

/** The failed pods after which a Job is given up. With its back-off, they take about 40 s. */
const MAX_FAILED_PODS = 3;

/** Counts the failed pods of a Job. It is 0 for any other object. */
export function countFailedPods({ object }: Waiting): number {
  return (object as { readonly status?: { readonly failed?: number } }).status?.failed ?? 0;
}

export function countFailures(each: Waiting): number {
  const { pod } = each;
  return countFailedPods(each) || (pod === undefined ? 0 : countRestarts(pod) + countStopped(pod));
}

/** Whether the object has reached its limit of failures, and `extra` more. */
export function keepsFailing(each: Waiting, extra = 0): boolean {
  const limit = countFailedPods(each) > 0 ? MAX_FAILED_PODS : CRASH_LIMITS.upgrade;
  return countFailures(each) >= limit + extra;
}

/** Whether the object is a Job. The items of a list have no kind. */
export function isJob({ object }: Waiting): boolean {
  const { spec } = object as { readonly spec?: { readonly backoffLimit?: number } };
  return spec?.backoffLimit !== undefined;
}
