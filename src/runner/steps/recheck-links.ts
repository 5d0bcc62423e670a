// Counts quorum by links again, right before a fault. The run's guard saw only the planned victims,
// and no link that an earlier step has cut or a leader that it has moved.

import { planVictims } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { checkLinks } from "../guards/link-guard.ts";
import { readCluster } from "../recheck.ts";
import type { StepContext } from "./context.ts";
import type { PreparedStep } from "./read.ts";

export async function recheckLinks(
  { playbook, plan }: Pick<StepContext, "playbook" | "plan">,
  { index, drill, planned, target }: PreparedStep,
  signal: AbortSignal,
): Promise<void> {
  if (playbook.guards.allowQuorumLoss || drill.nodeFault === "drain") return;
  const fault = { ...planned, victims: planVictims(planned) };
  const isAsGuarded =
    plan.steps.findIndex(({ kind }) => kind === "drill") === index &&
    plan.steps[index]?.victims.join() === fault.victims.join();
  if (isAsGuarded || target.readPeers === undefined) return;
  if (planned.membersDown.length === 0 && (planned.membersApart ?? []).length === 0) return;
  const view = await readCluster(target, signal);
  const failed = (await checkLinks({ playbook, target }, [[fault]], view, signal)).find(
    ({ ok }) => !ok,
  );
  if (failed === undefined) return;
  throw createError(
    "GUARD_REFUSED",
    say`refused by guard "${failed.guard}": ${failed.message ?? failed.detail}`,
    say`run firedrill check to see which links are broken without a drill`,
  );
}
