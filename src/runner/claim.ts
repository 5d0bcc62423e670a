// One run for each cluster, for runners on other machines to see as well. state.ts has the lock of this machine.

import { errorAndCure, FiredrillError } from "../core/errors.ts";
import type { Plan } from "../core/plan.ts";
import { recorded } from "../core/records/recorded.ts";
import type { Claim, Claimant } from "../core/target/precautions.ts";
import type { Target } from "../core/target/target.ts";
import type { ClusterView } from "../core/target/view.ts";
import { say } from "../text/say.ts";
import { deadline } from "../util/clock.ts";
import type { Opened } from "../util/opened.ts";
import type { GuardFinding } from "./guards/guards.ts";
import { checkCircumstances } from "./guards/precaution-guards.ts";

/** Machines that are down are waited for until their own deadlines. */
const TAKE_OVER_MS = 60_000;

/** Takes the cluster until `held` is let go of. Nothing to say where nobody else can be at work on it. */
export async function claimFor(
  { precautions }: Pick<Target, "precautions">,
  who: Omit<Claimant, "takeOver">,
  held: Opened,
  signal: AbortSignal,
): Promise<readonly GuardFinding[]> {
  if (precautions === undefined) return [];
  try {
    const claim = held.use(await precautions.claim({ ...who, takeOver: false }, signal));
    return [{ guard: "claim", ok: true, detail: claim.detail, ...(claim.message === undefined ? {} : { message: claim.message }) }];
  } catch (error) {
    if (!(error instanceof FiredrillError)) throw error;
    return [{ guard: "claim", ok: false, ...recorded("detail", errorAndCure(error)) }];
  }
}

/** The same for putting right what a dead runner left. Throws LOCKED while a runner elsewhere lives. */
export async function takeOver({ precautions }: Pick<Target, "precautions">, run: string, operator: string): Promise<Claim | null> {
  if (precautions === undefined) return null;
  using budget = deadline(say`taking the cluster over`, TAKE_OVER_MS);
  return await precautions.claim({ run, operator, takeOver: true }, budget.signal);
}

/** What there is around a plan that speaks against it. */
export async function checkPrecautions(
  { precautions }: Pick<Target, "precautions">,
  plan: Plan,
  view: ClusterView,
  signal: AbortSignal,
): Promise<readonly GuardFinding[]> {
  return precautions === undefined ? [] : checkCircumstances(plan, view, await precautions.findings(signal));
}
