// Which playbooks a cluster's pod still has to run in this round. The bucket knows, so it holds for a pod that replaces another.

import { EXIT } from "../core/outcome.ts";
import type { Attempt } from "../core/records/bucket-records.ts";
import { type Fleet, settingsOf } from "./settings.ts";

/** The playbook that restores a cluster's snapshot from a bucket. */
export const SNAPSHOT_PLAYBOOK = "backup-rehearsal";
/** Like 3, but after the last try: the Job must not start another pod. */
export const EXIT_NO_RESULT = 6;
const MAX_TRIES = 2;
const FINAL: ReadonlySet<number | null> = new Set([EXIT.passed, EXIT.failed, EXIT.usage, EXIT.refused]);

/** Everything that a round runs for a cluster with these playbooks. */
export function withSnapshot(fleet: Fleet, cluster: string, playbooks: readonly string[]): readonly string[] {
  return settingsOf(fleet, cluster).snapshot === null ? playbooks : [...playbooks, SNAPSHOT_PLAYBOOK];
}

export function triesOf(attempts: readonly Attempt[], round: string, playbook: string): readonly Attempt[] {
  return attempts.filter((each) => each.round === round && each.playbook === playbook && each.exercise === undefined);
}

/** A result or a refusal is final. So is a failure whose runner died afterwards. */
export function needsTry(tries: readonly Attempt[]): boolean {
  return tries.length < MAX_TRIES && !tries.some(({ exitCode, outcome }) => FINAL.has(exitCode) || outcome === "failed");
}

/** For the Job's podFailurePolicy. `tries`: those of each playbook. */
export function roundExit(tries: readonly (readonly Attempt[])[], mayRepeat: boolean): number {
  const codes = tries.map((each) => each.at(-1)?.exitCode ?? null);
  if (codes.includes(EXIT.leftBroken)) return EXIT.leftBroken;
  if (mayRepeat && tries.some(needsTry)) return EXIT.inconclusive;
  const worst = [EXIT.failed, EXIT.usage, EXIT.refused].find((code) => codes.includes(code));
  return worst ?? (codes.length > 0 && codes.every((code) => code === EXIT.passed) ? EXIT.passed : EXIT_NO_RESULT);
}

/** A pass needs a passed run in this very round: an earlier round's says nothing of it. */
export function hasPassedAll(attempts: readonly Attempt[], round: string, playbooks: readonly string[]): boolean {
  const tries = playbooks.map((playbook) => triesOf(attempts, round, playbook));
  return roundExit(tries, false) === EXIT.passed;
}
