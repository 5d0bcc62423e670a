// Masks a plan's secrets before it is digested, so that its digest can be checked without them and
// confirms no guess at them.
import { scryptSync } from "node:crypto";
import type { Plan } from "../../core/plan.ts";
import { stableStringify } from "../../util/json.ts";
import { redactDeep } from "../../util/redact.ts";

/** Each guess takes 32 MiB, and about a third of a second. */
const COST = { N: 2 ** 15, r: 8, p: 3, maxmem: 64 * 1024 * 1024 };

/**
 * An approval must still cover a masked parameter, which may become part of a command. So the plan
 * gets a salted digest of the parameters that is slow to compute.
 */
export function maskPlan(plan: Plan): Plan {
  const masked = redactDeep(plan);
  const parameters = stableStringify(plan.parameters);
  if (stableStringify(masked.parameters) === parameters) return masked;
  const salt = stableStringify([plan.seed, plan.playbook, plan.target.fingerprint]);
  return { ...masked, secretsDigest: scryptSync(parameters, salt, 32, COST).toString("hex") };
}
