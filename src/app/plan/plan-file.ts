// Writes and reads the file that holds a plan.

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { createError } from "../../core/errors.ts";
import { DIGEST_VERSION, type Plan } from "../../core/plan.ts";
import { approvalTarget, type PlanOrigin } from "../../core/records/approval.ts";
import type { Target } from "../../core/target/target.ts";
import { featurePredictors } from "../../features/joined/predictors.ts";
import { featureSuiteReaders } from "../../features/joined/suite-readers.ts";
import { planDigest } from "../../runner/plan/digest.ts";
import { say } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import { writeFileAtomic } from "../../util/files/atomic-file.ts";
import { decodeText } from "../../util/files/decode-text.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { redactDeep, wasRedacted } from "../../util/redact.ts";
import { listSecretVariables, resolveSecrets } from "../../util/secrets/known.ts";
import type { Io } from "../io.ts";
import type { SavedSuite } from "../suite-reader.ts";
import { isPlanRequest, type PlanRequest } from "./plan-request.ts";

/** Writes a plan with its digest, to be read by people and by `run --plan`. */
export function writePlanFile(
  io: Io,
  file: string,
  plan: Plan,
  digest: string,
  target: Pick<Target, "type" | "name" | "environment">,
  request?: PlanRequest,
): void {
  const origin: PlanOrigin = {
    target: approvalTarget(target),
    plannedBy: io.user,
    plannedAt: wallNow().toISOString(),
  };
  savePlanFile(io, file, { firedrill: "plan/v1", digest, origin, request, plan });
}

export function savePlanFile(io: Io, file: string, saved: object): void {
  writeFileAtomic(resolve(io.cwd, file), `${JSON.stringify(redactDeep(saved), null, 2)}\n`, 0o644);
}

/** Completes a plan's `--set` values with the secrets that they only name. */
export function resolvePlannedSet(
  planned: PlanRequest["set"],
  takesSet = true,
): PlanRequest["set"] {
  const set = resolveSecrets(planned);
  const [name] = Object.entries(set).find(([, value]) => wasRedacted(value)) ?? [];
  if (name === undefined) return set;
  const variables = listSecretVariables(set).join(", ");
  throw createError(
    "USAGE",
    say`the parameter "${name}" has a secret, which the plan doesn't hold`,
    takesSet
      ? say`give it again with --set ${name}=…, or set ${variables} in the environment`
      : say`set ${variables} in the environment`,
  );
}

export interface SavedPlan {
  readonly digest: string;
  readonly plan: Plan;
  readonly origin: PlanOrigin | null;
  /** Absent if the file doesn't say what it was planned for. */
  readonly request?: PlanRequest | undefined;
}

/** Recomputes the digest, so that an edited file can't pass as the approved one. */
export function readPlanFile(io: Io, file: string): SavedPlan | SavedSuite {
  let text: string;
  try {
    const decoded = decodeText(readFileSync(resolve(io.cwd, file)));
    text = "text" in decoded ? decoded.text.replace(/^\ufeff/, "") : "";
  } catch (error) {
    throw createError(
      "USAGE",
      say`the plan "${file}" cannot be read: ${error instanceof Error ? error.message : String(error)}`,
      say`create a plan with: firedrill plan --out FILE PLAYBOOK`,
      error,
    );
  }
  const value = parseJson(text);
  const saved = isObject(value) ? parseSavedPlan(value) : null;
  if (!isObject(value) || saved === null || typeof value["digest"] !== "string") {
    throw createError(
      "USAGE",
      say`"${file}" is not a plan`,
      say`create a plan with: firedrill plan --out FILE PLAYBOOK`,
    );
  }
  const plans = "plan" in saved ? [saved.plan] : saved.plans;
  if (plans.some(({ digestVersion = DIGEST_VERSION }) => digestVersion !== DIGEST_VERSION))
    throw createError(
      "USAGE",
      say`the plan "${file}" was made by a newer Firedrill`,
      say`upgrade Firedrill, or make the plan again with this version`,
    );
  if (saved.digest !== value["digest"]) {
    throw createError(
      "PLAN_DRIFTED",
      say`the plan "${file}" was changed after it was made: its digest no longer matches`,
      say`create a plan with: firedrill plan --out FILE PLAYBOOK`,
    );
  }
  return saved;
}

function parseSavedPlan(file: Readonly<Record<string, unknown>>): SavedPlan | SavedSuite | null {
  const { plan, origin, request } = file;
  if (isPlan(plan))
    return {
      digest: planDigest(plan),
      plan,
      origin: isOrigin(origin) ? origin : null,
      request: isPlanRequest(request) ? request : undefined,
    };
  return featureSuiteReaders.flatMap(({ parsePlan }) => parsePlan(file, isPlan) ?? [])[0] ?? null;
}

function isOrigin(value: unknown): value is PlanOrigin {
  return (
    isObject(value) &&
    ["target", "plannedBy", "plannedAt"].every((field) => typeof value[field] === "string")
  );
}

/** Checks only the fields read outside the runner, which builds its own plan. */
function isPlan(value: unknown): value is Plan {
  if (!isObject(value)) return false;
  const { parameters, playbook, steps, target } = value;
  const isStep = (step: unknown): boolean =>
    isObject(step) &&
    ["victims", "breaks", "recovers", "undo"].every((list) => Array.isArray(step[list])) &&
    featurePredictors.every(({ isValidStep }) => isValidStep(step));
  const isTarget =
    isObject(target) &&
    typeof target["fingerprint"] === "string" &&
    Array.isArray(target["members"]);
  return (
    isTarget &&
    isObject(playbook) &&
    typeof playbook["name"] === "string" &&
    isObject(parameters) &&
    Array.isArray(steps) &&
    steps.every(isStep)
  );
}
