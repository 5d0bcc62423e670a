// Writes a run's derived files beside its journal. All of them can be rebuilt from events.jsonl and
// are byte-identical when they are.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createError, FiredrillError } from "../core/errors.ts";
import { refuseCrlf } from "../core/line-ends.ts";
import { RUNBOOK_FILE, writtenRunbook } from "../core/operations/results.ts";
import type { RunEvent } from "../core/records/event.ts";
import type { RunRecord } from "../core/records/record.ts";
import { featureFormats } from "../features/joined/formats.ts";
import { readJournal } from "../journal/journal.ts";
import { foldRun } from "../measure/fold/fold.ts";
import { printRecord } from "../measure/fold/print-record.ts";
import { csvLines } from "../report/run/csv.ts";
import { renderCtrf } from "../report/run/ctrf.ts";
import { renderHtml, renderMarkdown } from "../report/run/document.ts";
import { renderStepSummary } from "../report/run/github.ts";
import { renderJunit } from "../report/run/junit.ts";
import { LANGS } from "../text/lang.ts";
import { LANGUAGES } from "../text/languages.ts";
import { ENGLISH, type Language, type Message, say, type Text } from "../text/say.ts";
import { writeFileAtomic } from "../util/files/atomic-file.ts";
import { version } from "../util/version.ts";
import { REDACTION_FILE, readAliases, renderWithAliases } from "./aliases.ts";
import { changesSealedFile, type Rerendered, readSealedDigests } from "./other-version.ts";
import { digestsText, parseDigests, readRedactedJournal } from "./redacted-journal.ts";
import { checkJournal } from "./verify/journal-check.ts";

/** Other users may read reports. */
const REPORT_MODE = 0o644;
export const DIGESTS_FILE = "events.digests";

/** run.json first: everything else is derived from it. */
const FILES = {
  "run.json": "json",
  "report.html": "html",
  "report.md": "md",
  "junit.xml": "junit",
  "ctrf.json": "ctrf",
} as const;

/** Formats that are also written in other languages. */
const TRANSLATED = ["html", "md"] as const;

/** Human-readable formats. All others are always English. */
const LOCALIZED_FORMATS: ReadonlySet<string> = new Set(["html", "md", "github"]);

/** Every format of one record, by the name that `--format` takes. */
const RENDERERS: Readonly<Record<string, (record: RunRecord, language: Language) => string>> = {
  html: (record, language) => renderHtml(record, { language }),
  md: renderMarkdown,
  github: (record, language) => renderStepSummary([record], language),
  junit: renderJunit,
  ctrf: renderCtrf,
  ...Object.fromEntries(featureFormats.map(({ name, render }) => [name, render])),
  json: (record) => `${JSON.stringify(record, null, 1)}\n`,
};

/** The formats that `renderAs` knows, and csv, which is made of samples rather than of a record. */
export const FORMATS: readonly string[] = [...Object.keys(RENDERERS), "csv"];

interface Events {
  readonly events: readonly RunEvent[];
  readonly head: string;
  readonly problem: Message | null;
}

/**
 * The events of a run's folder, of a redacted copy too. Throws RUN_UNKNOWN when there is no
 * journal.
 */
function readRunEvents(dir: string): Events {
  const file = join(dir, "events.jsonl");
  const read = existsSync(join(dir, REDACTION_FILE))
    ? redactedEvents(dir, file)
    : readJournal(file);
  if (read.problem !== null) refuseCrlf(file, readFileSync(file));
  return read;
}

function redactedEvents(dir: string, file: string): Events {
  const digests = existsSync(join(dir, DIGESTS_FILE))
    ? parseDigests(readFileSync(join(dir, DIGESTS_FILE), "utf8"))
    : null;
  return readRedactedJournal(readFileSync(file, "utf8"), digests ?? []);
}

/**
 * Folds the journal in a run's folder into its record, in English by default. Throws RUN_UNKNOWN
 * without a journal.
 */
export function foldRunFolder(dir: string, language: Language = ENGLISH): RunRecord {
  return fromEvents(dir, (read) => printRecord(fold(read), language));
}

/** An edited line can be valid JSON and still lack required fields. */
function fromEvents<T>(dir: string, work: (read: Events) => T): T {
  const read = readRunEvents(dir);
  try {
    return work(read);
  } catch (error) {
    if (read.problem === null || error instanceof FiredrillError) throw error;
    throw createError(
      "JOURNAL_DAMAGED",
      say`the journal is damaged or incomplete: ${read.problem}`,
      say`restore the journal from another copy of the run`,
      error,
    );
  }
}

function fold({ events, head, problem }: Events): RunRecord<Text> {
  return foldRun(events, { head, problem });
}

/**
 * Renders the run in a folder in one format. Machine-readable formats are always English. Throws
 * RUN_UNKNOWN without a journal.
 */
export function renderRun(dir: string, format: string, language: Language): string {
  const spoken = LOCALIZED_FORMATS.has(format) ? language : ENGLISH;
  return fromEvents(dir, (read) =>
    renderFolder(dir, read, printRecord(fold(read), spoken), format, spoken),
  );
}

/** `renderAs`, except that a redacted copy's pages get names in place of its tokens. */
function renderFolder(
  dir: string,
  read: Events,
  ...[record, format, language = ENGLISH]: Parameters<typeof renderAs>
): string {
  const aliases = LOCALIZED_FORMATS.has(format) ? readAliases(dir) : null;
  if (aliases === null) return renderAs(record, format, language);
  // Folded again, because a record's sentences may have cut a token short.
  return renderWithAliases(read, aliases, language, (named) =>
    renderAs(printRecord(fold(named), language), format, language),
  );
}

/** One format of a record. The record has to be printed in the same language. */
export function renderAs(record: RunRecord, format: string, language: Language = ENGLISH): string {
  const render = Object.hasOwn(RENDERERS, format) ? RENDERERS[format] : undefined;
  if (render === undefined)
    throw createError("USAGE", say`there is no format "${format}"`, say`use ${FORMATS.join(", ")}`);
  return render(record, language);
}

/** Every sample of a run as CSV, line by line. */
export function samplesCsv(dir: string): Iterable<string> {
  return csvLines(readRunEvents(dir).events);
}

/**
 * Text of every file derived from a run's journal by name, run.json first. Includes only
 * translations that already exist. Throws RUN_UNKNOWN without a journal.
 */
export function derivedFiles(dir: string): ReadonlyMap<string, string> {
  return fromEvents(dir, (read) => renderDerivedFiles(dir, read, fold(read)));
}

function renderDerivedFiles(
  dir: string,
  read: Events,
  folded: RunRecord<Text>,
  wanted: Language = ENGLISH,
): ReadonlyMap<string, string> {
  const record = printRecord(folded);
  const files = Object.entries(FILES).map(
    ([name, format]) => [name, renderFolder(dir, read, record, format)] as const,
  );
  const runbook = writtenRunbook(record.steps.flatMap(({ acts }) => acts));
  return new Map([
    ...files,
    ...(runbook === null ? [] : [[RUNBOOK_FILE, runbook] as const]),
    [DIGESTS_FILE, digestsText(read.events, read.head)],
    ...renderTranslations(dir, read, folded, wanted),
  ]);
}

/** Expected contents of the translated reports that a folder already has, and of `wanted`. */
function renderTranslations(
  dir: string,
  read: Events,
  folded: RunRecord<Text>,
  wanted: Language,
): readonly (readonly [name: string, content: string])[] {
  return LANGS.flatMap((lang) => {
    const existing = TRANSLATED.filter(
      (format) =>
        lang !== "en" &&
        (lang === wanted.lang || existsSync(join(dir, `report.${lang}.${format}`))),
    );
    if (existing.length === 0) return [];
    const language = LANGUAGES[lang];
    const record = printRecord(folded, language);
    return existing.map(
      (format) =>
        [`report.${lang}.${format}`, renderFolder(dir, read, record, format, language)] as const,
    );
  });
}

/**
 * Writes the derived files into a run's folder. Except for existing translations they are English,
 * so they rebuild byte for byte in any locale.
 */
export function writeReports(dir: string): RunRecord {
  const { record, files } = fromEvents(dir, (read) => {
    const folded = fold(read);
    return { record: printRecord(folded), files: renderDerivedFiles(dir, read, folded) };
  });
  for (const [name, content] of files) writeFileAtomic(join(dir, name), content, REPORT_MODE);
  return record;
}

/** Today's reports of a run whose folder another version sealed. Null for any other run. */
export function rerenderStoredRun(dir: string, language: Language): Rerendered | null {
  const sealed = readSealedDigests(dir);
  const { toolVersion, seals } = checkJournal(readFileSync(join(dir, "events.jsonl")));
  // Once `recover` has added to the journal, the sealed reports are outdated.
  const isOutdated = seals.slice(0, -1).some(({ digest }) => digest === sealed.get("events.jsonl"));
  if (toolVersion === version() || sealed.size === 0 || isOutdated) return null;
  return fromEvents(dir, (read) => {
    const folded = fold(read);
    const files = renderDerivedFiles(dir, read, folded, language);
    return changesSealedFile(sealed, files) ? { files, verdict: folded.verdict } : null;
  });
}

/**
 * Writes report.LANG.html and report.LANG.md and returns the record in that language. For English
 * it writes nothing and returns null.
 */
export function writeTranslated(dir: string, language: Language): RunRecord | null {
  if (language.lang === "en") return null;
  return fromEvents(dir, (read) => {
    const record = printRecord(fold(read), language);
    for (const format of TRANSLATED)
      writeFileAtomic(
        join(dir, `report.${language.lang}.${format}`),
        renderFolder(dir, read, record, format, language),
        REPORT_MODE,
      );
    return record;
  });
}

/** File name of the HTML report in this language. */
export function reportPage({ lang }: Language): string {
  return lang === "en" ? "report.html" : `report.${lang}.html`;
}
