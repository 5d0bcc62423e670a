// Finds the exercise that a command refers to.

import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Io } from "../../../app/io.ts";
import { createError } from "../../../core/errors.ts";
import { listActive, shownId } from "../../../runner/state.ts";
import { say } from "../../../text/say.ts";
import { lastStep } from "../core/records/exercise.ts";
import { listExercises, readExercise } from "../journal/exercise-journal.ts";

/** Whether the exercise is unfinished and has not been closed by a review. */
export function canContinue(dir: string): boolean {
  return (
    lastStep(readExercise(dir).events).type !== "exercise.finished" &&
    !existsSync(join(dir, "review.json"))
  );
}

/** The exercise's id, as its participants may see it. */
export function shownExercise({ home }: Io, dir: string): string {
  return shownId(
    listActive(home).find(({ run }) => run === basename(dir)) ?? { run: basename(dir) },
  );
}

/**
 * Folder of the exercise that is running or whose runner died; otherwise the newest in
 * `reportsDir`, if it can be resumed.
 */
export function currentExercise(
  io: Io,
  wanted: string | undefined,
  reportsDir: string | null,
): string {
  const fits = (dir: string): boolean => dir.endsWith(wanted ?? "");
  const open = listActive(io.home)
    .flatMap(({ isExercise, journal }) => (isExercise === true ? [dirname(journal)] : []))
    .filter(fits);
  if (open.length > 1)
    throw createError(
      "USAGE",
      say`${open.length} exercises are open`,
      say`name one with --exercise: ${open.map((dir) => shownExercise(io, dir)).join(", ")}`,
    );
  const dir = open[0] ?? (reportsDir === null ? undefined : listExercises(reportsDir).find(fits));
  if (dir === undefined)
    throw createError(
      "RUN_UNKNOWN",
      say`no exercise is running`,
      say`start an exercise with: firedrill run --plan exercise.json`,
    );
  if (!canContinue(dir))
    throw createError(
      "RUN_UNKNOWN",
      say`exercise ${basename(dir)} is over`,
      say`add findings with: firedrill report review`,
    );
  return dir;
}
