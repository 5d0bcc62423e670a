// Decides which playbooks a cluster's pod still has to run in this round, one scheduled pass over a
// fleet. The state is in the bucket, so it survives pod replacement.

import { EXIT } from "../../core/outcome.ts";
import type { Attempt } from "../offsite/core/records/bucket-records.ts";
import { type Fleet, type ResolvedSettings, resolveSettings } from "./settings.ts";

/** Like exit code 3, but after the last try, so that the Job starts no further pod. */
export const EXIT_NO_RESULT = 6;
const MAX_TRIES = 2;
const FINAL: ReadonlySet<number | null> = new Set([
  EXIT.passed,
  EXIT.failed,
  EXIT.usage,
  EXIT.refused,
]);

/** The playbooks, plus the snapshot rehearsal if the cluster has one. */
export function withSnapshot(
  fleet: Fleet,
  cluster: string,
  playbooks: readonly string[],
): readonly string[] {
  const { snapshot } = resolveSettings(fleet, cluster);
  return snapshot === null ? playbooks : [...playbooks, snapshotPlaybook(snapshot)];
}

/** The playbook that restores a cluster's snapshot from a bucket. */
export function snapshotPlaybook({ rebuild }: NonNullable<ResolvedSettings["snapshot"]>): string {
  return rebuild === undefined ? "backup-rehearsal" : "cluster-rebuild";
}

export function findTries(
  attempts: readonly Attempt[],
  round: string,
  playbook: string,
): readonly Attempt[] {
  return attempts.filter(
    (each) => each.round === round && each.playbook === playbook && each.exercise === undefined,
  );
}

/**
 * Whether a playbook should be tried again. A result or a refusal is final. So is a failure whose
 * runner died afterwards, and a run that saw harm.
 */
export function needsTry(tries: readonly Attempt[]): boolean {
  return (
    tries.length < MAX_TRIES &&
    !tries.some(
      ({ exitCode, outcome, sawHarm }) => FINAL.has(exitCode) || outcome === "failed" || sawHarm,
    )
  );
}

/** Exit code for the Job's podFailurePolicy. `tries` holds one list per playbook. */
export function roundExit(tries: readonly (readonly Attempt[])[], mayRepeat: boolean): number {
  const codes = tries.map((each) => each.at(-1)?.exitCode ?? null);
  if (codes.includes(EXIT.leftBroken)) return EXIT.leftBroken;
  if (mayRepeat && tries.some(needsTry)) return EXIT.inconclusive;
  const worst = [EXIT.failed, EXIT.usage, EXIT.refused].find((code) => codes.includes(code));
  return (
    worst ??
    (codes.length > 0 && codes.every((code) => code === EXIT.passed) ? EXIT.passed : EXIT_NO_RESULT)
  );
}

/** Whether every playbook passed in this round. */
export function hasPassedAll(
  attempts: readonly Attempt[],
  round: string,
  playbooks: readonly string[],
): boolean {
  const tries = playbooks.map((playbook) => findTries(attempts, round, playbook));
  return roundExit(tries, false) === EXIT.passed;
}
