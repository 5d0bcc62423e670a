// Decides a fault's goal: whether the service must recover while the fault is in ("survive"), or
// only after it has ended. Also works out how long a fault to survive may be held.

import { findLongestDowntimeMs } from "../../core/application/workload-settings.ts";
import { isHandedOver } from "../../core/ending-step.ts";
import { quorumSize } from "../../core/etcd/quorum.ts";
import type { FaultGoal } from "../../core/fault-goal.ts";
import { countsRequests, isServiceRto, type ServiceRto } from "../../core/objective.ts";
import type { Plan, PlannedStep } from "../../core/plan.ts";
import type { DrillStep, Playbook } from "../../core/playbook.ts";

/** An outage may begin this long after its fault, as when Kubernetes notices a silent node. */
export const MAX_ONSET_MS = 60_000;
/** Time to see that a recovery right at the limit is steady. */
const STEADY_MS = 15_000;
/** The runner's undo has to begin before the timer's. */
export const UNDO_LEAD_MS = 30_000;

/**
 * How much longer a real cluster's fault may stay in while no request fails. A step's allowance
 * covers it. The clients' paths take longer to judge than a probe.
 */
export function confirmMs({ clientPaths }: Playbook): number {
  return clientPaths === undefined ? 15_000 : 45_000;
}

/**
 * Returns a step's goal: a fault that takes the quorum or every API server can't be survived.
 * `down` names all that this fault, and those that are still in, take out of service.
 */
export function resolveGoal(
  step: DrillStep,
  declared: FaultGoal | undefined,
  down: readonly string[],
  cluster: Pick<Plan["target"], "members" | "components">,
): FaultGoal | undefined {
  if (step.goal !== undefined || declared !== "survive") return step.goal ?? declared;
  const countLeft = (names: readonly string[]): number =>
    names.filter((name) => !down.includes(name)).length;
  const members = cluster.members.map(({ name }) => name);
  const losesQuorum = members.length > 0 && countLeft(members) < quorumSize(members.length);
  const servers = (cluster.components ?? []).filter((name) => name.startsWith("apiserver"));
  const losesApi = servers.length > 0 && countLeft(servers) === 0;
  return losesQuorum || losesApi ? "come-back" : "survive";
}

/** The limits that a fault must outlast. A suite may give a workload more time than the playbook. */
export function listServiceLimits(playbook: Playbook, { name }: DrillStep): readonly ServiceRto[] {
  const bound = playbook.objectives.filter(({ step }) => (step ?? name) === name);
  const longestMs = findLongestDowntimeMs(playbook);
  if (longestMs === 0) return bound.filter(isServiceRto);
  return bound
    .filter((spec) => isServiceRto(spec) || countsRequests(spec.promise))
    .map((spec) => {
      const limitMs = Math.max(longestMs, isServiceRto(spec) ? spec.promise.limitMs : 0);
      return { ...spec, promise: { kind: "rto", of: "serviceRestored", limitMs } };
    });
}

/** The longest that a fault to survive stays in, from its start; 0 if its hold is fixed. */
export function maxHoldMs(playbook: Playbook, step: DrillStep): number {
  if (step.holdUntil === undefined || step.holdUntil === "confirmed") return 0;
  const limitMs = Math.max(
    0,
    ...listServiceLimits(playbook, step).map(({ promise }) => promise.limitMs),
  );
  const isEndedOtherwise =
    step.rise !== undefined || isHandedOver(playbook.method, playbook.method.indexOf(step));
  if (limitMs === 0 || isEndedOtherwise) return 0;
  const wantedMs =
    limitMs + Math.min(limitMs, MAX_ONSET_MS) + playbook.after.recoveredForMs + STEADY_MS;
  const allowedMs =
    Math.min(step.deadlineMs ?? Infinity, playbook.guards.maxDurationMs) - UNDO_LEAD_MS;
  return Math.max(step.holdMs, Math.min(wantedMs, allowedMs));
}

/** A planned step's goal and longest hold. */
export function planHold(
  playbook: Playbook,
  step: DrillStep,
  goal: FaultGoal | undefined,
): Pick<PlannedStep, "goal" | "maxHoldMs"> {
  if (goal === undefined) return {};
  const longestMs = goal === "survive" ? maxHoldMs(playbook, step) : 0;
  return { goal, ...(longestMs > 0 && { maxHoldMs: longestMs }) };
}
