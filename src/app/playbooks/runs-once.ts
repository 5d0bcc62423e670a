// Keeps a playbook whose change stays, such as an upgrade, from being run twice.
import { createError } from "../../core/errors.ts";
import type { Playbook, Registry } from "../../core/playbook.ts";
import { say, type Text } from "../../text/say.ts";
import { COMPARED_RUNS } from "../baseline-runs.ts";

export function makesChange({ method }: Playbook, { drills }: Registry): boolean {
  return method.some(
    (step) =>
      step.kind === "drill" && drills.some((each) => each.id === step.drill && each.runsOnce),
  );
}

/**
 * Throws GUARD_REFUSED if one of the playbooks makes such a change. `repeater` names what would run
 * these playbooks again.
 */
export function refuseRepeatedChange(
  playbooks: readonly Playbook[],
  registry: Registry,
  repeater: Text,
): void {
  const found = playbooks.find((playbook) => makesChange(playbook, registry));
  if (found !== undefined)
    throw createError(
      "GUARD_REFUSED",
      say`playbook "${found.name}" makes a change that stays, and ${repeater} would repeat it`,
      say`run that playbook once, with: firedrill run`,
    );
}

/**
 * How often to run if the user didn't say. A comparison needs several runs, but a saved plan was
 * made for one. Throws GUARD_REFUSED if that would repeat a change.
 */
export function defaultRepeat(
  { playbooks, registry }: { readonly playbooks: readonly Playbook[]; readonly registry: Registry },
  { isCompared, hasPlan }: { readonly isCompared: boolean; readonly hasPlan: boolean },
): number {
  if (!isCompared || hasPlan) return 1;
  refuseRepeatedChange(playbooks, registry, "--compare");
  return COMPARED_RUNS;
}
