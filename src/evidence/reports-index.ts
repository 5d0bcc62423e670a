// The index over a reports folder: read from the runs' folders and the ledger each time, never edited.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { errorLine } from "../core/errors.ts";
import type { KnownDrill } from "../report/controls/coverage.ts";
import { sentenceAlone } from "../report/format.ts";
import { attemptsOf, type IndexEntry } from "../report/history/attempts.ts";
import type { PlannedPlaybook } from "../report/history/history.ts";
import { indexJson } from "../report/history/json.ts";
import { type IndexInput, indexModel } from "../report/history/model.ts";
import { renderIndex } from "../report/history/page.ts";
import { ENGLISH, type Language, type Message, say } from "../text/say.ts";
import { writeFileAtomic } from "../util/files/atomic-file.ts";
import { isFolder } from "../util/files/is-folder.ts";
import { isObject, parseJson } from "../util/json.ts";
import { readExercises } from "./exercise-summary.ts";
import { type Anchors, checkAgainstRuns } from "./ledger/anchors.ts";
import { ledgerToRead, readLedgerFile } from "./ledger/read.ts";
import { recordOf } from "./reports.ts";
import { readRetirements } from "./retirements.ts";
import { findingsOf } from "./run-findings.ts";
import { readSummary } from "./run-summary.ts";

export interface IndexOptions {
  /** The day (YYYY-MM-DD, UTC) that ages and "overdue" refer to. */
  readonly asOf: string;
  /** Drills there are: what was never drilled is told from them. */
  readonly drills?: readonly KnownDrill[];
  /** Playbooks that are meant to be run: those never tried are listed, too. */
  readonly planned?: readonly PlannedPlaybook[];
  /** Another ledger than the folder's own, such as a merged one. */
  readonly ledger?: string;
  /** The folder is a copy that leaves out the journals of finished runs. */
  readonly summariesOnly?: boolean;
}

/** What a reports folder gives: the index's input, and apart from the ledger's problems those of the runs. */
export interface BuiltIndex extends IndexInput {
  readonly runProblems: readonly Message[];
}

/**
 * Reads every run in a reports folder and its ledger. What cannot be read is a problem in the index, not a reason to have none; the attempt is then
 * listed as the ledger knows it, without a number.
 */
export function buildIndex(reportsDir: string, options: IndexOptions): BuiltIndex {
  const runProblems: Message[] = [];
  const signs = options.summariesOnly === true ? ["run.json", "events.jsonl"] : ["events.jsonl"];
  const isRun = (name: string): boolean => signs.some((sign) => existsSync(join(reportsDir, name, sign)));
  const folders = isFolder(reportsDir) ? readdirSync(reportsDir).filter(isRun) : [];
  const runs = folders.toSorted().flatMap((dir): readonly IndexEntry[] => {
    try {
      const { summary: record, problem: unlisted } = readSummary(join(reportsDir, dir));
      if (record === null) {
        runProblems.push(say`${dir}: ${unlisted}`);
        return [];
      }
      const { problem, ...review } = findingsOf(join(reportsDir, dir));
      if (problem !== null) runProblems.push(say`${dir}: ${problem}`);
      return [{ dir, record, ...review }];
    } catch (error) {
      runProblems.push(say`${dir}: ${errorLine(error)}`);
      return [];
    }
  });
  const { exercises, problems: unreadable } = readExercises(reportsDir);
  runProblems.push(...unreadable);
  const problems = [...runProblems];
  const file = options.ledger ?? ledgerToRead(reportsDir);
  const ledger = readLedgerFile(file);
  if (existsSync(file)) problems.push(...ledger.problems, ...checkAgainstRuns(ledger, anchorsOf(runs)).problems);
  else if (runs.length > 0) problems.push(say`there is no ledger: attempts without a folder are not known`);
  const { asOf, drills, planned } = options;
  return {
    runs,
    exercises,
    attempts: attemptsOf(ledger.entries),
    retirements: readRetirements(reportsDir),
    problems,
    runProblems,
    asOf,
    ...(drills === undefined ? {} : { drills }),
    ...(planned === undefined ? {} : { planned }),
  };
}

/** What the ledger is held against, from the records: the journals' own ends are for `ledger verify`. */
function anchorsOf(runs: readonly IndexEntry[]): Anchors {
  return {
    runs: runs.map(({ dir, record: { run, ledgerHead, journalHead, complete, outcome } }) => ({
      folder: dir,
      run,
      ledgerHead,
      sealedHead: complete ? journalHead : null,
      outcome,
    })),
    problems: [],
  };
}

/** The index's files: name to text. The page is in the language of `text`, index.json in English. */
export function indexFiles(input: IndexInput, language: Language = ENGLISH): Readonly<Record<"index.html" | "index.json", string>> {
  const model = indexModel(input);
  return { "index.html": renderIndex(model, language), "index.json": indexJson(model) };
}

/** Writes index.html and index.json, and in another language than English a page beside them; gives the path of the page to read. */
export function writeIndex(reportsDir: string, input: IndexInput, language: Language = ENGLISH): string {
  for (const [name, content] of Object.entries(indexFiles(input))) writeFileAtomic(join(reportsDir, name), content, 0o644);
  if (language.lang === "en") return join(reportsDir, "index.html");
  const page = join(reportsDir, `index.${language.lang}.html`);
  const runs = input.runs.map((entry) => ({ ...entry, sentence: () => sentenceOf(reportsDir, entry, language) }));
  writeFileAtomic(page, indexFiles({ ...input, runs }, language)["index.html"], 0o644);
  return page;
}

/** run.json has a run's sentence in English alone: in another language it is made from the journal. */
function sentenceOf(reportsDir: string, { dir, record }: IndexEntry, language: Language): string {
  try {
    return sentenceAlone(recordOf(join(reportsDir, dir), language), language);
  } catch {
    // A journal that gives no record is told of by `report verify`.
    return record.text;
  }
}

/** The day that a written index refers to; null when there is none. With it, the same folder gives the same bytes. */
export function writtenAsOf(reportsDir: string): string | null {
  const file = join(reportsDir, "index.json");
  const value = existsSync(file) ? parseJson(readFileSync(file, "utf8")) : undefined;
  return isObject(value) && typeof value["asOf"] === "string" ? value["asOf"] : null;
}
