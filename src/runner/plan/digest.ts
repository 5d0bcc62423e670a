// The digest that an approval signs. It covers what is broken, for how long and how it is undone,
// and none of Firedrill's wording.

import type { Plan, PlannedRunbook, PlannedStep } from "../../core/plan.ts";
import { planDigestV1 } from "../../stored/plan-digests.ts";
import { sha256 } from "../../util/digest.ts";
import { stableStringify } from "../../util/json.ts";
import { withoutSecretNames } from "../../util/secrets/known.ts";

/**
 * A display field is wording, follows from covered fields, or is read again by every run. No run
 * acts on a saved plan's copy of it. A new covered field must be absent where it isn't used, or
 * saved plans would stop matching.
 */
type FieldRoles<T> = Readonly<Record<keyof T, "covered" | "display">>;

export const PLAN_FIELDS: FieldRoles<Plan> = {
  digestVersion: "covered",
  playbook: "covered",
  parameters: "covered",
  secretsDigest: "covered",
  target: "covered",
  seed: "covered",
  suppliedParts: "covered",
  accept: "covered",
  workloadsDigest: "covered",
  steps: "covered",
  supplied: "display",
  measures: "display",
  unwatched: "display",
  memberMachines: "display",
  longestMs: "display",
  needs: "display",
  commands: "display",
};

/**
 * Says of each field of a step whether the digest covers it. The features' fields are here too, so
 * that one list shows all that an approval covers.
 */
export const STEP_FIELDS: FieldRoles<PlannedStep & { readonly prediction?: unknown }> = {
  id: "covered",
  kind: "covered",
  drill: "covered",
  site: "covered",
  with: "covered",
  victims: "covered",
  impact: "covered",
  operations: "covered",
  holdMs: "covered",
  goal: "covered",
  maxHoldMs: "covered",
  heals: "covered",
  rise: "covered",
  deadlineMs: "covered",
  undoes: "covered",
  runbook: "covered",
  runbookListings: "covered",
  name: "display",
  breaks: "display",
  recovers: "display",
  undo: "display",
  blastRadius: "display",
  // These two depend on the rights of the person or pod that runs the plan.
  autoUndo: "display",
  undoesEarly: "display",
  nodesDown: "display",
  workloadsHit: "display",
  nodesSilent: "display",
  bootsNodes: "display",
  membersApart: "display",
  membersInTurn: "display",
  notes: "display",
  stands: "display",
  prediction: "display",
  runbookDoubts: "display",
  runbookTitles: "display",
  runbookProblems: "display",
};

export const RUNBOOK_FIELDS: FieldRoles<PlannedRunbook> = {
  file: "covered",
  sha256: "covered",
  by: "covered",
  limitMs: "covered",
  steps: "covered",
  needsLost: "covered",
  outside: "display",
  leftOut: "display",
};

/**
 * Digests the covered fields of a plan. A run is refused if its plan's digest differs from the
 * approved one.
 */
export function planDigest(plan: Plan): string {
  if (plan.digestVersion === undefined) return planDigestV1(plan);
  const ids = new Map(plan.steps.map(({ name, id }) => [name, id]));
  const steps = plan.steps.map((step) => ({
    ...pickCovered(step, STEP_FIELDS),
    // By id, because Firedrill words the name of a step that has none.
    undoes: step.undoes === null ? null : ids.get(step.undoes),
    runbook: step.runbook && pickCovered(step.runbook, RUNBOOK_FIELDS),
  }));
  return sha256(withoutSecretNames(stableStringify({ ...pickCovered(plan, PLAN_FIELDS), steps })));
}

function pickCovered<T extends object>(value: T, roles: FieldRoles<T>): object {
  const covered = Object.entries(value).filter(([field]) => roles[field as keyof T] === "covered");
  return Object.fromEntries(covered);
}
