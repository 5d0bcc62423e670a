// Gathers what a run left out: the probes that didn't apply or were turned off, and each feature's own.

import { CLIENT_PATHS } from "../../core/records/client-paths.ts";
import { groupNotChecked, type NotChecked } from "../../core/records/not-checked.ts";
import type { Opinion } from "../judges/run-judge.ts";
import type { Collected } from "./collect.ts";

/** Empty for a run that injected nothing, since it has no verdict to qualify. */
export function gatherNotChecked(
  { run, steps, skipped }: Collected,
  opinions: readonly Opinion[],
): readonly NotChecked[] {
  if (steps.length === 0) return [];
  const probes = skipped
    .filter(({ isUnneeded, lacksKubernetes }) => isUnneeded !== true && lacksKubernetes !== true)
    .map(({ probe }) => probe);
  return groupNotChecked([
    ...opinions.flatMap(({ notChecked = [] }) => notChecked),
    {
      kind: "probe",
      names: [...probes, ...(run.turnedOff ?? []).filter((id) => id === CLIENT_PATHS)],
    },
  ]);
}
