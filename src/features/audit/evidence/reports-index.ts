// The index of a reports folder, always rebuilt from the run folders and the ledger.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { errorLine } from "../../../core/errors.ts";
import {
  type Aliases,
  addAliases,
  findTokens,
  readAliases,
  renderWithAliases,
} from "../../../evidence/aliases.ts";
import { type Anchors, checkAgainstRuns } from "../../../evidence/ledger/anchors.ts";
import { isRedactedLedger, ledgerToRead, readLedgerFile } from "../../../evidence/ledger/read.ts";
import { readRunRecord } from "../../../evidence/read-run.ts";
import { ENGLISH, type Language, type Message, say } from "../../../text/say.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import { isFolder } from "../../../util/files/is-folder.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import type { KnownDrill } from "../report/controls/coverage.ts";
import { type IndexEntry, pairAttempts } from "../report/history/attempts.ts";
import type { PlannedPlaybook } from "../report/history/history.ts";
import { indexJson } from "../report/history/json.ts";
import { type IndexInput, indexModel } from "../report/history/model.ts";
import { renderIndex } from "../report/history/page.ts";
import { readExercises } from "./exercise-summary.ts";
import { readRetirements } from "./retirements.ts";
import { readReviewFindings } from "./run-findings.ts";
import { readSummary } from "./run-summary.ts";

export interface IndexOptions {
  /** The day (YYYY-MM-DD, UTC) that ages and "overdue" refer to. */
  readonly asOf: string;
  /** All known drills, used to report those that never ran. */
  readonly drills?: readonly KnownDrill[];
  /** Playbooks that should be run; those never attempted are listed too. */
  readonly planned?: readonly PlannedPlaybook[];
  /** Overrides the folder's own ledger, for example with a merged one. */
  readonly ledger?: string;
  /** The folder is a copy that leaves out the journals of finished runs. */
  readonly summariesOnly?: boolean;
}

/** The index's input, with the runs' problems also listed separately from the ledger's. */
export interface BuiltIndex extends IndexInput {
  readonly runProblems: readonly Message[];
}

/**
 * Reads every run in a reports folder, and its ledger. An unreadable run becomes a problem in the
 * index instead of an error, and its attempt is listed from the ledger, without figures.
 */
export function buildIndex(reportsDir: string, options: IndexOptions): BuiltIndex {
  const runProblems: Message[] = [];
  const signs = options.summariesOnly === true ? ["run.json", "events.jsonl"] : ["events.jsonl"];
  const isRun = (name: string): boolean =>
    signs.some((sign) => existsSync(join(reportsDir, name, sign)));
  const folders = isFolder(reportsDir) ? readdirSync(reportsDir).filter(isRun) : [];
  const runs = folders.toSorted().flatMap((dir): readonly IndexEntry[] => {
    try {
      const { summary: record, problem: unlisted } = readSummary(join(reportsDir, dir));
      if (record === null) {
        runProblems.push(say`${dir}: ${unlisted}`);
        return [];
      }
      const { problem, ...review } = readReviewFindings(join(reportsDir, dir));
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
  if (existsSync(file))
    problems.push(...ledger.problems, ...checkAgainstRuns(ledger, recordAnchors(runs)).problems);
  else if (runs.length > 0)
    problems.push(say`there is no ledger, so only attempts with a run folder are listed`);
  const { asOf, drills, planned } = options;
  return {
    runs,
    exercises,
    attempts: pairAttempts(ledger.entries),
    retirements: readRetirements(reportsDir),
    problems,
    runProblems,
    aliases:
      isRedactedLedger(file) || !existsSync(file)
        ? collectAliases(reportsDir, folders, ledger.entries)
        : undefined,
    asOf,
    ...(drills === undefined ? {} : { drills }),
    ...(planned === undefined ? {} : { planned }),
  };
}

/** Those of the runs, and further letters for clusters that only the ledger names. */
function collectAliases(
  reportsDir: string,
  folders: readonly string[],
  attempts: readonly { readonly target: string }[],
): Aliases | undefined {
  const ofRuns = folders
    .map((dir) => readAliases(join(reportsDir, dir)))
    .filter((each) => each !== null);
  const named = attempts.flatMap(({ target }) => findTokens(target));
  if (ofRuns.length + named.length === 0) return undefined;
  return addAliases(Object.fromEntries(ofRuns.flatMap((each) => Object.entries(each))), named);
}

/**
 * Builds ledger anchors from the run records; `ledger verify` reads them from the journals instead.
 */
function recordAnchors(runs: readonly IndexEntry[]): Anchors {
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

/** Text of each index file by name. The page is in `language`; index.json is English. */
export function indexFiles(
  input: IndexInput,
  language: Language = ENGLISH,
): Readonly<Record<"index.html" | "index.json", string>> {
  const model = indexModel(input);
  const page = renderWithAliases(input, input.aliases, language, (named) =>
    renderIndex(named === input ? model : indexModel(named), language),
  );
  return { "index.html": page, "index.json": indexJson(model) };
}

/**
 * Writes index.html and index.json, plus a translated page for other languages. Returns the path of
 * the page to open.
 */
export function writeIndex(
  reportsDir: string,
  input: IndexInput,
  language: Language = ENGLISH,
): string {
  for (const [name, content] of Object.entries(indexFiles(input)))
    writeFileAtomic(join(reportsDir, name), content, 0o644);
  if (language.lang === "en") return join(reportsDir, "index.html");
  const page = join(reportsDir, `index.${language.lang}.html`);
  writeFileAtomic(
    page,
    indexFiles(withTranslatedHeadlines(reportsDir, input, language), language)["index.html"],
    0o644,
  );
  return page;
}

export function withTranslatedHeadlines(
  reportsDir: string,
  input: IndexInput,
  language: Language,
): IndexInput {
  if (language.lang === "en") return input;
  return {
    ...input,
    runs: input.runs.map((entry) => ({
      ...entry,
      sentence: () => translatedHeadline(reportsDir, entry, language),
    })),
  };
}

/** run.json has the headline only in English, so other languages are rendered from the journal. */
function translatedHeadline(
  reportsDir: string,
  { dir, record }: IndexEntry,
  language: Language,
): string {
  try {
    return readRunRecord(join(reportsDir, dir), language).headline;
  } catch {
    // `report verify` reports a damaged journal.
    return record.text;
  }
}

/**
 * The as-of day of an existing index; null if there is none. Reusing it makes the output
 * reproducible.
 */
export function writtenAsOf(reportsDir: string): string | null {
  const file = join(reportsDir, "index.json");
  const value = existsSync(file) ? parseJson(readFileSync(file, "utf8")) : undefined;
  return isObject(value) && typeof value["asOf"] === "string" ? value["asOf"] : null;
}
