import { expect, test } from "vitest";
import type { Plan } from "../../core/plan.ts";
import { PLAN_FIELDS, planDigest, RUNBOOK_FIELDS, STEP_FIELDS } from "./digest.ts";

const digest = (plan: object = {}, step: object = {}, runbook: object = {}) =>
  planDigest({
    digestVersion: 2,
    steps: [
      { id: "s1", name: "Kill", undoes: null },
      { id: "s2", name: "Undo", undoes: "Kill", runbook, ...step },
    ],
    ...plan,
  } as unknown as Plan);

test.each<[string, object, (edit: object) => string, string]>([
  [
    "a plan",
    PLAN_FIELDS,
    (edit) => digest(edit),
    "digestVersion playbook parameters secretsDigest target seed suppliedParts accept workloadsDigest steps",
  ],
  [
    "a step",
    STEP_FIELDS,
    (edit) => digest({}, edit),
    "id kind drill site with victims impact operations holdMs goal maxHoldMs heals rise deadlineMs undoes runbook runbookListings",
  ],
  [
    "a runbook",
    RUNBOOK_FIELDS,
    (edit) => digest({}, {}, edit),
    "file sha256 by limitMs steps needsLost",
  ],
])("an approval covers exactly these fields of %s", (_name, roles, digestWith, covered) => {
  const changing = Object.keys(roles).filter(
    (field) => digestWith({ [field]: field === "runbook" ? undefined : [] }) !== digest(),
  );
  expect(changing.join(" ")).toBe(covered);
});
