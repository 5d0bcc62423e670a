// Takes a run's claim: a lock kept in the cluster itself, which allows one run per cluster even
// across machines. Also checks for conditions that make a plan unsafe. state.ts has the local lock.

import { errorReason, FiredrillError } from "../core/errors.ts";
import type { Plan } from "../core/plan.ts";
import type { Registry } from "../core/playbook.ts";
import { recordReason } from "../core/records/recorded.ts";
import type { Claim, Claimant } from "../core/target/precautions.ts";
import type { Target } from "../core/target/target.ts";
import type { ClusterView } from "../core/target/view.ts";
import { say } from "../text/say.ts";
import { deadline } from "../util/clock.ts";
import type { ResourceStack } from "../util/resource-stack.ts";
import type { GuardFinding } from "./guards/finding.ts";
import { checkCircumstances } from "./guards/precaution-guards.ts";

/** Allows for machines that are down to reach their own deadlines. */
const TAKE_OVER_MS = 60_000;

/**
 * Claims the cluster until `held` is disposed. Returns no findings for a target that no other
 * runner can use.
 */
export async function claimCluster(
  { precautions }: Pick<Target, "precautions">,
  who: Omit<Claimant, "takeOver">,
  held: ResourceStack,
  signal: AbortSignal,
): Promise<readonly GuardFinding[]> {
  if (precautions === undefined) return [];
  try {
    const claim = held.use(await precautions.claim({ ...who, takeOver: false }, signal));
    return [
      {
        guard: "claim",
        ok: true,
        detail: claim.detail,
        ...(claim.message === undefined ? {} : { message: claim.message }),
      },
    ];
  } catch (error) {
    if (!(error instanceof FiredrillError)) throw error;
    return [{ guard: "claim", ok: false, ...recordReason("detail", errorReason(error)) }];
  }
}

/**
 * Takes over the claim to repair what a dead runner left. Throws LOCKED while a runner elsewhere is
 * alive.
 */
export async function takeOver(
  { precautions }: Pick<Target, "precautions">,
  run: string,
  operator: string,
): Promise<Claim | null> {
  if (precautions === undefined) return null;
  using budget = deadline(say`taking over the cluster lock`, TAKE_OVER_MS);
  return await precautions.claim({ run, operator, takeOver: true }, budget.signal);
}

/** Checks for cluster conditions that make a plan unsafe. */
export async function checkPrecautions(
  { precautions }: Pick<Target, "precautions">,
  registry: Registry,
  plan: Plan,
  view: ClusterView,
  signal: AbortSignal,
): Promise<readonly GuardFinding[]> {
  return precautions === undefined
    ? []
    : checkCircumstances(plan, view, await precautions.findings(signal), registry);
}
