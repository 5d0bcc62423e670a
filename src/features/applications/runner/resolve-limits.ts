// Fits a suite's `spec.workloads` to the workloads that a run has found.

import { matchesEntry } from "../../../core/application/selection.ts";
import {
  findEntry,
  listKnownFailures,
  type WorkloadLimits,
} from "../../../core/application/workload-settings.ts";
import { createError } from "../../../core/errors.ts";
import type { Playbook } from "../../../core/playbook.ts";
import { abbreviateList, joinTexts } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { isReleaseStep } from "../core/release-acts.ts";

/** The limits of one of `all` workloads in this drill. Undefined if the suite has no entry for it. */
export function resolveLimits(
  playbook: Playbook,
  workload: string,
  all: readonly string[],
): WorkloadLimits | undefined {
  const limits = findEntry(playbook.workloads, workload)?.limits;
  if (limits === undefined) return undefined;
  const { dependsOn = [] } = limits;
  return {
    ...limits,
    accept: listKnownFailures(limits, playbook.name).map(({ drills: _drills, ...known }) => known),
    dependsOn: all.filter((name) => dependsOn.some((entry) => matchesEntry(entry, name))),
  };
}

/**
 * Throws USAGE for an entry that names no workload, since its limits would silently not apply.
 * Before a release, it may name one that only the other release has.
 */
export function requireKnownWorkloads(playbook: Playbook, all: readonly string[]): void {
  const unknown = Object.keys(playbook.workloads ?? {}).filter(
    (entry) => !all.some((name) => matchesEntry(entry, name)),
  );
  if (unknown.length === 0 || playbook.method.some(isReleaseStep)) return;
  throw createError(
    "USAGE",
    say`the suite has settings for workloads that don't exist: ${joinTexts(unknown)}`,
    say`choose from: ${abbreviateList(all, 20)}`,
  );
}
