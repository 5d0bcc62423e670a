// Gathers what a run left unchecked, from its probes, its checks and each feature's judge.

import { groupNotChecked, type NotChecked } from "../../core/records/not-checked.ts";
import type { Opinion } from "../judges/run-judge.ts";
import type { Collected } from "./collect.ts";

/** Empty for a run that injected nothing, since it has no verdict to qualify. */
export function gatherNotChecked(
  { steps, skipped, assertions }: Collected,
  opinions: readonly Opinion[],
): readonly NotChecked[] {
  if (steps.length === 0) return [];
  const probes = skipped
    .filter(({ isUnneeded, lacksKubernetes }) => isUnneeded !== true && lacksKubernetes !== true)
    .map(({ probe }) => probe);
  return groupNotChecked([
    ...[...opinions, ...assertions].flatMap(({ notChecked = [] }) => notChecked),
    { kind: "probe", names: probes },
  ]);
}
