// Reads a Job's result from its conditions.
import type { Condition, KubeObject } from "./objects.ts";

export interface Job extends KubeObject {
  readonly spec?: { readonly suspend?: boolean; readonly ttlSecondsAfterFinished?: number };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

interface JobCondition {
  readonly type?: unknown;
  readonly status?: unknown;
}

/**
 * The condition that says how a Job ended, Complete or Failed. Undefined while it has not
 * (pkg/controller/job/util, FinishedCondition).
 */
export function findJobEnd<T extends JobCondition>(conditions: readonly T[] = []): T | undefined {
  return conditions.find(
    ({ type, status }) => status === "True" && (type === "Complete" || type === "Failed"),
  );
}

/** The condition that says why a Job fails. FailureTarget comes first, while its pods still run. */
export function findJobFailure({ status }: Job): Condition | undefined {
  return status?.conditions?.find(
    (each) => each.status === "True" && (each.type === "Failed" || each.type === "FailureTarget"),
  );
}
