// Content shared by all formats of an exercise report.

import type { ExerciseBrief } from "../../../core/exercise-brief.ts";
import { STATUS_TEXT } from "../../../core/records/drill-status.ts";
import { ENVIRONMENT_TEXT } from "../../../report/terms.ts";
import { joinNames, joinTexts, listNames } from "../../../text/lists.ts";
import { counted, type Language, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { diffRunbooks, type RunbookDiff } from "../../runbooks/measure/compare.ts";
import type { DrillRecord, FoldedExercise } from "../core/records/exercise-record.ts";
import type { Review } from "../core/records/review.ts";
import type { Runs } from "../measure/fold.ts";
import { describeAssumption } from "./assumptions.ts";

export interface ShownExercise {
  readonly record: FoldedExercise;
  /** Each drill's planned playbook file, which names a drill that has no run. */
  readonly playbookFiles?: readonly string[];
  /** Printed in `language`. */
  readonly runs: Runs;
  readonly review: Review | null;
  readonly language: Language;
}

export function exerciseEnvironment({ environment }: FoldedExercise["target"]): Text {
  return environment === "disposable" ? say`disposable` : ENVIRONMENT_TEXT[environment];
}

/** The headline of a drill's run; null if it has no counted run. */
export function drillSentence({ run }: DrillRecord<Text>, { runs }: ShownExercise): Text | null {
  if (run === null) return null;
  const record = runs.get(run);
  return record === undefined
    ? say`The journal of run ${run} is missing or was changed.`
    : record.headline;
}

/** The drill's victims, and its previous result. */
export function drillRemarks(drill: DrillRecord<Text>): readonly Text[] {
  const { victims, plannedVictims, before } = drill;
  const isAsPlanned = victims.every((name) => plannedVictims.includes(name));
  const hit = isAsPlanned
    ? say`Affected ${joinNames(victims)}`
    : say`The fault affected ${joinNames(victims)}, but its selector matched ${joinNames(plannedVictims)} when the plan was made`;
  const times = Object.entries(before?.recoveriesMs ?? {}).map(
    ([id, ms]) => say`${id} ${ms === 0 ? say`no interruption` : formatDuration(ms)}`,
  );
  const lost = before?.lostWrites == null ? [] : [say`${counted(before.lostWrites, "write")} lost`];
  return [
    ...(victims.length === 0 ? [] : [hit]),
    ...(before === null
      ? []
      : [say`Last time: ${joinTexts([STATUS_TEXT[before.status], ...times, ...lost])}`]),
  ];
}

export function runbookDiffs({ drills }: FoldedExercise): readonly RunbookDiff[] {
  return drills.flatMap(({ before, runbooks }) => diffRunbooks(before?.runbooks, runbooks));
}

export function adoptCommand({ id }: FoldedExercise): string {
  return `firedrill report review ${id.slice(-6)} --adopt P1 --owner NAME --due DATE --reviewer NAME --key FILE`;
}

/**
 * The facts that the suite states, skipping empty ones. With `drills`, each assumption gets its
 * result.
 */
export function briefFacts(
  brief: ExerciseBrief | null,
  drills?: FoldedExercise["drills"],
): readonly (readonly [name: Text, value: Text])[] {
  if (brief === null) return [];
  const people = (list: ExerciseBrief["absent"]): Text =>
    listNames(list.map(({ name, role }) => (role === undefined ? name : say`${name} (${role})`)));
  const facts = [
    [say`Scenario`, brief.scenario ?? ""],
    [say`Risk`, brief.risk ?? ""],
    [say`Recovery plan`, brief.recoveryPlan ?? ""],
    [say`Owner`, brief.owner ?? ""],
    [say`Participants`, people(brief.participants)],
    [say`Absent on purpose`, people(brief.absent)],
    [say`Providers`, listNames(brief.providers)],
    [say`Backups`, brief.backups ?? ""],
    [say`Accepted findings`, brief.baseline ?? ""],
    ...brief.assumptions.map(
      (stated) => [say`Assumption to test`, describeAssumption(stated, drills)] as const,
    ),
  ] as const;
  return facts.filter(([, value]) => value !== "");
}

export const ENTRY_TEXT = { event: null, note: say`Note`, decision: say`Decision` };

/** Formats a time as "19:04:31", with the date after the exercise's first day. */
export function clockTime(at: string, { startedAt }: FoldedExercise): string {
  return at.slice(at.startsWith(startedAt.slice(0, 10)) ? 11 : 0, 19).replace("T", " ");
}
