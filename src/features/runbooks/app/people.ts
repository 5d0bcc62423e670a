// Which playbooks need people, and the refusals that follow from that.
import { createError } from "../../../core/errors.ts";
import type { Playbook } from "../../../core/playbook.ts";
import { say } from "../../../text/say.ts";

export function hasRunbook({ method }: Playbook): boolean {
  return method.some(({ kind }) => kind === "runbook");
}

function needsPeople({ method }: Playbook): boolean {
  return method.some((step) => step.kind === "runbook" && step.by === "people");
}

export function requireBlindable(playbooks: readonly Playbook[]): void {
  if (!playbooks.some(needsPeople))
    throw createError(
      "USAGE",
      say`--blind needs a playbook with a manual runbook`,
      say`add a runbook step, or leave out --blind`,
    );
}

/** Without answers, the fault would stay in until the net fires. */
export function refusePeopleInFleet(playbooks: readonly Playbook[]): void {
  const found = playbooks.find(needsPeople);
  if (found !== undefined)
    throw createError(
      "GUARD_REFUSED",
      say`playbook "${found.name}" has a manual runbook, but a fleet runs unattended`,
      say`remove the playbook from the fleet, and run the playbook yourself with: firedrill run`,
    );
}
