// Refuses a check that follows a backup's rehearsal, and would read the live system instead of the
// copy. A rehearsal leaves the live system alone, so checks of that belong in the steady state.
import { STEP_LABEL } from "../core/kube/client.ts";
import { SCRATCH_PREFIX } from "../core/kube/permission.ts";
import {
  type Expectation,
  type Playbook,
  type Registry,
  stepExpectations,
} from "../core/playbook.ts";
import { stableStringify } from "../util/json.ts";
import type { Path, Report } from "./problem.ts";

type Parts = Pick<Playbook, "method" | "steadyState"> & { readonly expect: readonly Expectation[] };

const TO_STEADY_STATE = "if you mean the live system, move the check to spec.steadyState";

export function checkRehearsals(
  { method, steadyState, expect }: Parts,
  { drills }: Registry,
  report: Report,
): void {
  const steady = new Set(steadyState.map(identify));
  let rehearsal: string | null = null;
  let hasCopyInCluster = false;
  const check = (expectation: Expectation, path: Path): void => {
    if (rehearsal === null || expectation.site !== undefined || steady.has(identify(expectation)))
      return;
    if (hasCopyInCluster && namesCopy(expectation)) return;
    report({
      code: "reads-live-system",
      message: `the check "${expectation.assertion}" follows the rehearsal "${rehearsal}", but would read the live system and not the restored copy`,
      hint: hasCopyInCluster
        ? `name the copy in the check, as in ${SCRATCH_PREFIX}NAMESPACE; ${TO_STEADY_STATE}`
        : `no check can read this copy; ${TO_STEADY_STATE}`,
      path,
    });
  };
  for (const [index, step] of method.entries()) {
    const path = ["spec", "method", index];
    for (const [at, each] of stepExpectations(step).entries())
      check(each, step.kind === "check" ? [...path, "check", at] : path);
    if (step.kind !== "drill") continue;
    const drill = drills.find(({ id }) => id === step.drill);
    // Any other drill acts on the live system, which the checks after it are then about.
    rehearsal = drill?.rehearsesBackup === true ? step.name : null;
    hasCopyInCluster ||= rehearsal !== null && drill?.addsObjects === true;
  }
  for (const [at, each] of expect.entries()) check(each, ["spec", "after", "expect", at]);
}

function identify({ assertion, params }: Expectation): string {
  return stableStringify([assertion, params]);
}

/** By its namespace, or by the label that Firedrill gives it. `expects` is only a description. */
function namesCopy({ params: { expects: _expects, ...params } }: Expectation): boolean {
  const written = stableStringify(params);
  return written.includes(SCRATCH_PREFIX) || written.includes(STEP_LABEL);
}
