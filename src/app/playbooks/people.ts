// Finds the playbooks that need people, and refuses to run them unattended.

import { createError } from "../../core/errors.ts";
import type { Playbook } from "../../core/playbook.ts";
import { say } from "../../text/say.ts";

export function hasRunbook({ method }: Playbook): boolean {
  return method.some(({ kind }) => kind === "runbook");
}

export function needsPeople({ method }: Playbook): boolean {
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
