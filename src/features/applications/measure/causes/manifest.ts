// Finds the settings that a workload's newest manifest has. Advice is about those, even if the pods
// of an older release failed.

import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import type { PodDiagnosis } from "../../core/records.ts";
import type { ReleaseStep } from "../release/release-steps.ts";

export function findManifest(
  initial: WorkloadTraits,
  steps: readonly ReleaseStep[],
  diagnoses: readonly PodDiagnosis[],
): WorkloadTraits {
  const upgrade = steps.findLast(({ to }) => to === "new");
  // A rollback begins on the new release.
  if (upgrade === undefined && steps.length > 0) return initial;
  const recorded = upgrade?.compared?.running?.find(({ name }) => name === initial.name);
  if (recorded !== undefined) return recorded;
  // Only the pods show a release without a ready pod, or a change that the team's command made.
  const containers = diagnoses.find(({ isGone }) => isGone !== true)?.containers;
  const [before, now] = [initial.containers, containers].map((all) =>
    all?.find(({ name }) => name === initial.container),
  );
  if (containers === undefined || before === undefined || now === undefined) return initial;
  return {
    ...initial,
    containers,
    hasReadinessProbe: now.readinessProbe !== undefined,
    hasPreStop: now.hook === before.hook ? initial.hasPreStop : now.hook !== undefined,
  };
}
