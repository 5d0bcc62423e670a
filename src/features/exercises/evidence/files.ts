// Files of an exercise folder. All but exercise.jsonl and the review are derived from
// exercise.jsonl and the journals in the sibling run folders.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { createError } from "../../../core/errors.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import type { Signer } from "../../../evidence/keys.ts";
import { type Rerendered, readSealedDigests } from "../../../evidence/other-version.ts";
import { createPrinter } from "../../../evidence/read-run.ts";
import { renderRun, reportPage, writeTranslated } from "../../../evidence/reports.ts";
import { sealFiles } from "../../../evidence/seal.ts";
import { BUNDLE_FILE, digestFile, SUMS_FILE, SUMS_SIGNATURE_FILE } from "../../../evidence/sums.ts";
import { readJournal } from "../../../journal/journal.ts";
import { LANGUAGES } from "../../../text/languages.ts";
import { ENGLISH, type Language, messageJson, say } from "../../../text/say.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import { version } from "../../../util/version.ts";
import type { ExerciseEvents, ExercisePlan, ExerciseResult } from "../core/records/exercise.ts";
import type { ExerciseRecord } from "../core/records/exercise-record.ts";
import { EXERCISE_JOURNAL, listExercises, readExercise } from "../journal/exercise-journal.ts";
import { type Death, findDeath } from "../measure/death.ts";
import { foldExercise } from "../measure/fold.ts";
import { exerciseHtml, exerciseMarkdown } from "../report/document.ts";
import { exerciseJunit } from "../report/junit.ts";
import type { ShownExercise } from "../report/summary.ts";
import { readReview } from "./review/file.ts";
import { exerciseStatement } from "./statement.ts";

const EXERCISE_RECORD = "exercise.json";

/** Formats with a `file` are machine-readable and always English. */
const FORMATS: readonly {
  readonly format: string;
  readonly file?: string;
  readonly render: (shown: ShownExercise) => string;
}[] = [
  { format: "html", render: exerciseHtml },
  { format: "md", render: exerciseMarkdown },
  { format: "junit", file: "junit.xml", render: exerciseJunit },
  { format: "json", file: EXERCISE_RECORD, render: ({ record }) => `${messageJson(record, 1)}\n` },
];

type FoldedRuns = Map<string, (language: Language) => RunRecord>;

/**
 * Path of one of the exercise's runs. The name comes from a file, so it must not escape the reports
 * folder.
 */
export function siblingRunDir(dir: string, run: string): string {
  return join(dirname(dir), basename(run));
}

/**
 * Reads each run up to the end of its drill, so lines from a later `recover` don't change the
 * exercise. Skips a run whose digest doesn't match.
 */
function foldRuns(
  dir: string,
  events: ExerciseEvents,
  folded: FoldedRuns,
  deaths: Map<string, Death>,
): void {
  for (const { type, data } of events) {
    if (type !== "drill.ended" || folded.has(data.run)) continue;
    const runDir = siblingRunDir(dir, data.run);
    const file = join(runDir, "events.jsonl");
    const read = existsSync(file) ? readJournal(file) : null;
    if (read === null || (read.events[data.events]?.prev ?? read.head) !== data.head) continue;
    const pinned = read.events.slice(0, data.events);
    folded.set(data.run, createPrinter(runDir, { events: pinned, head: data.head, problem: null }));
    const death = findDeath(pinned);
    if (death !== null) deaths.set(data.run, death);
  }
}

/** Returns a reader that picks up new lines on each call and folds each run only once. */
export function exerciseReader(dir: string): (language: Language) => ShownExercise {
  const folded: FoldedRuns = new Map();
  const deaths = new Map<string, Death>();
  return (language) => {
    const { events, head } = readExercise(dir);
    foldRuns(dir, events, folded, deaths);
    const runs = new Map([...folded].map(([run, print]) => [run, print(language)]));
    return {
      record: foldExercise(events, head, runs, deaths),
      playbookFiles: events[0].data.plan.drills.map(({ file }) => file),
      runs,
      review: readReview(dir).review,
      language,
    };
  };
}

export function renderExercise(dir: string, wanted: string, language: Language): string {
  const found = FORMATS.find(({ format }) => format === wanted);
  if (found === undefined)
    throw createError(
      "USAGE",
      say`there is no format "${wanted}"`,
      say`use ${FORMATS.map(({ format }) => format).join(", ")}`,
    );
  return found.render(exerciseReader(dir)(found.file === undefined ? language : ENGLISH));
}

/**
 * Text of each derived file by name, in `language` and in every language that the folder already
 * has.
 */
export function exerciseFiles(
  dir: string,
  language: Language = ENGLISH,
  read = exerciseReader(dir),
): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const each of Object.values(LANGUAGES)) {
    const isEnglish = each.lang === "en";
    if (!isEnglish && each.lang !== language.lang && !existsSync(join(dir, reportPage(each))))
      continue;
    const shown = read(each);
    for (const { format, file, render } of FORMATS) {
      const ending = isEnglish ? format : `${each.lang}.${format}`;
      if (file === undefined || isEnglish)
        files.set(file ?? `report.${ending}`, render({ ...shown, review: null }));
      if (file === undefined && shown.review !== null)
        files.set(`report.reviewed.${ending}`, render(shown));
    }
  }
  return files;
}

/**
 * Writes the reports and seals them, unless the exercise is still open. `warn` receives warnings
 * about the seal.
 */
export function writeExercise(
  dir: string,
  signer: Signer | null,
  language: Language,
  warn: (text: string) => void,
): ShownExercise {
  requireUnedited(dir);
  const read = exerciseReader(dir);
  const shown = read(language);
  requireRuns(dir, shown);
  for (const [name, text] of exerciseFiles(dir, language, read))
    writeFileAtomic(join(dir, name), text, 0o644);
  for (const run of shown.runs.keys())
    if (!existsSync(join(siblingRunDir(dir, run), reportPage(language))))
      writeTranslated(siblingRunDir(dir, run), language);
  if (shown.record.state !== "open")
    for (const warning of sealFiles(dir, signer, (digests, keyId) =>
      exerciseStatement(shown.record, digests, keyId),
    ).warnings)
      warn(warning);
  return shown;
}

/** The version that last added to the exercise. */
export function findVersion(events: ExerciseEvents): string | null {
  return events.flatMap(({ data }) => ("version" in data ? [data.version] : [])).at(-1) ?? null;
}

/** Today's reports of an exercise whose folder another version sealed. Null for any other. */
export function rerenderStoredExercise(dir: string, language: Language): Rerendered | null {
  const isSealed = existsSync(join(dir, SUMS_FILE));
  if (!isSealed || findVersion(readExercise(dir).events) === version()) return null;
  requireUnedited(dir);
  const read = exerciseReader(dir);
  const shown = read(language);
  requireRuns(dir, shown);
  // The exercise's page links to its runs' pages.
  const runPages = [...shown.runs.keys()].map((run): [string, string] => [
    join("..", basename(run), reportPage(language)),
    renderRun(siblingRunDir(dir, run), "html", language),
  ]);
  const files = new Map([...exerciseFiles(dir, language, read), ...runPages]);
  return { files, verdict: shown.record.verdict };
}

/** Sealed reports must not give way to incomplete ones. */
function requireRuns(dir: string, { record, runs }: ShownExercise): void {
  const lost = record.drills.find(({ run }) => run !== null && !runs.has(run));
  if (lost !== undefined && existsSync(join(dir, SUMS_FILE)))
    throw createError(
      "RUN_UNKNOWN",
      say`The journal of run ${lost.run ?? ""} is missing or was changed.`,
      say`move the run's folder back next to the exercise's folder`,
    );
}

/** Writes the reviewed reports and leaves the sealed files unchanged. */
export function writeReviewedPages(dir: string, language: Language): void {
  for (const [name, text] of exerciseFiles(dir, language))
    if (name.startsWith("report.reviewed.")) writeFileAtomic(join(dir, name), text, 0o644);
}

/** Removes the seal so that a paused exercise can append to its journal. */
export function unsealExercise(dir: string, signer: Signer | null): void {
  requireUnedited(dir);
  if (signer === null && existsSync(join(dir, SUMS_SIGNATURE_FILE)))
    throw createError(
      "USAGE",
      say`exercise ${basename(dir)} is signed, so this change must be signed too`,
      say`pass the exercise's signing key with --key`,
    );
  for (const name of [BUNDLE_FILE, SUMS_SIGNATURE_FILE, SUMS_FILE])
    rmSync(join(dir, name), { force: true });
}

/** An edited journal must not get fresh digests. */
function requireUnedited(dir: string): void {
  if (!isAsSealed(dir, EXERCISE_JOURNAL))
    throw createError(
      "GUARD_REFUSED",
      say`files changed after SHA256SUMS was written: ${join(basename(dir), EXERCISE_JOURNAL)}`,
      say`see what changed with: firedrill report verify`,
    );
}

function isAsSealed(dir: string, name: string): boolean {
  return (
    !existsSync(join(dir, SUMS_FILE)) ||
    readSealedDigests(dir).get(name) === digestFile(join(dir, name))
  );
}

/** Contents of exercise.json; null if it is missing or differs from the sealed one. */
export function storedExercise(dir: string): ExerciseRecord | null {
  const file = join(dir, EXERCISE_RECORD);
  const value =
    existsSync(file) && isAsSealed(dir, EXERCISE_RECORD)
      ? parseJson(readFileSync(file, "utf8"))
      : undefined;
  return isObject(value) && value["schema"] === "firedrill.dev/exercise/v1"
    ? (value as unknown as ExerciseRecord)
    : null;
}

/**
 * The newest exercise on the same cluster that has a result for one of the plan's playbooks; one of
 * the same name comes first.
 */
export function previousExercise(reportsDir: string, plan: ExercisePlan): ExerciseResult | null {
  const names = new Set(plan.drills.map((drill) => drill.plan.playbook.name));
  const comparable = listExercises(reportsDir)
    .flatMap((dir) => storedExercise(dir) ?? [])
    .filter(({ target }) => target.fingerprint === plan.target.fingerprint)
    .filter(({ drills }) =>
      drills.some(
        ({ playbook, status }) =>
          names.has(playbook) && (status === "passed" || status === "failed"),
      ),
    );
  const last = comparable.find(({ name }) => name === plan.name) ?? comparable[0];
  if (last === undefined) return null;
  const drills = last.drills.map(({ playbook, status, recoveriesMs, lostWrites, runbooks }) => ({
    playbook,
    status,
    recoveriesMs,
    lostWrites,
    ...(runbooks && { runbooks }),
  }));
  return { id: last.id, startedAt: last.startedAt, drills };
}
