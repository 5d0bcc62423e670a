// A suite's settings for single workloads, under `spec.workloads`.

import { matchesEntry } from "./selection.ts";
import type { TeamRequests } from "./team-requests.ts";

/** The limit on a workload's failed requests. At most one field is set. */
export interface RequestBound {
  /** The longest interruption. */
  readonly downForMs?: number | undefined;
  readonly failedRequests?: number | undefined;
}

/** A failure that the team knows of. It is still reported, but doesn't fail the run. */
export interface KnownFailure extends RequestBound {
  /** In place of the other bounds: it may be down while a fault is in, and must recover after the undo. */
  readonly downUntilUndo?: true | undefined;
  /** The names of the playbooks in which it is accepted. Absent for all. */
  readonly drills?: readonly string[] | undefined;
  readonly reason: string;
}

/** The settings that decide a workload's verdict. They hold no secret, and are journaled. */
export interface WorkloadLimits extends RequestBound {
  /** The time span of writes that it may lose, if it is a store. */
  readonly rpoMs?: number | undefined;
  /** The workloads without which it may fail, for as long as their own settings allow. */
  readonly dependsOn?: readonly string[] | undefined;
  readonly accept?: readonly KnownFailure[] | undefined;
}

export type WorkloadSettings = { readonly limits: WorkloadLimits } & TeamRequests;

/** By "NAME" or "NAMESPACE/NAME". */
export type ByWorkload<T> = Readonly<Record<string, T>>;

/** Finds a workload's entry. The one that names it most exactly wins. */
export function findEntry<T>(entries: ByWorkload<T> | undefined, workload: string): T | undefined {
  return Object.entries(entries ?? {})
    .filter(([entry]) => matchesEntry(entry, workload))
    .toSorted(
      ([a], [b]) => Number(b.includes("/")) - Number(a.includes("/")) || b.length - a.length,
    )[0]?.[1];
}

/** The known failures that apply in a playbook. */
export function listKnownFailures(
  { accept = [] }: WorkloadLimits,
  playbook: string,
): readonly KnownFailure[] {
  return accept.filter(({ drills }) => drills?.includes(playbook) ?? true);
}

/** The longest time for which the settings let any workload be down; 0 if they name none. */
export function findLongestDowntimeMs(playbook: {
  readonly name: string;
  readonly workloads?: ByWorkload<WorkloadSettings>;
}): number {
  const bounds = Object.values(playbook.workloads ?? {}).flatMap(({ limits }) => [
    limits,
    ...listKnownFailures(limits, playbook.name),
  ]);
  return Math.max(0, ...bounds.map(({ downForMs = 0 }) => downForMs));
}
