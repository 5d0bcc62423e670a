// The digests of plans up to 0.5, which covered their English. Approvals have signed them, so the
// fields here never change. Such a plan opens and verifies, but no run matches it.

import type { Plan } from "../core/plan.ts";
import { sha256 } from "../util/digest.ts";
import { stableStringify } from "../util/json.ts";

const PLAN_FIELDS = ["playbook", "parameters", "target", "seed", "supplied", "accept"] as const;
const STEP_FIELDS = [
  "id",
  "name",
  "kind",
  "drill",
  "site",
  "with",
  "victims",
  "holdMs",
  "goal",
  "maxHoldMs",
  "heals",
  "rise",
  "deadlineMs",
  "breaks",
  "recovers",
  "undo",
  "undoes",
  "runbook",
  "runbookListings",
] as const;

export function planDigestV1(plan: Plan): string {
  const steps = plan.steps.map((step) => ({
    ...Object.fromEntries(STEP_FIELDS.map((field) => [field, step[field]])),
    // Up to 0.3 every node fault had these words.
    blastRadius: step.blastRadius.replace(/(?<=\d nodes? )(cut off|down)$/, "without new pods"),
  }));
  const fields = Object.fromEntries(PLAN_FIELDS.map((field) => [field, plan[field]]));
  return sha256(restoreWording(stableStringify({ ...fields, steps })));
}

function restoreWording(json: string): string {
  // Up to 0.2 this verb was plural for one member too.
  return json.replace(/(?<=[" ]wait until \S+ )answers(?= Maintenance\.Status\(\))/g, "answer");
}

export function ruleDigestV1({
  playbook,
  parameters,
  seed,
  target,
  steps,
  supplied,
}: Plan): string {
  const runbooks = steps.flatMap(({ runbook }) => runbook?.sha256 ?? []);
  return sha256(
    stableStringify({
      playbook,
      parameters,
      seed,
      cluster: target.fingerprint,
      ...(runbooks.length > 0 && { runbooks }),
      ...(supplied && { supplied }),
    }),
  );
}
