// Writes a run's derived files beside its journal. All of them can be rebuilt from events.jsonl and
// are byte-identical when they are.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createError } from "../core/errors.ts";
import { RUNBOOK_FILE, writtenRunbook } from "../core/operations/results.ts";
import type { RunRecord } from "../core/records/record.ts";
import { featureFormats } from "../features/joined/formats.ts";
import { csvLines } from "../report/run/csv.ts";
import { renderCtrf } from "../report/run/ctrf.ts";
import { renderHtml, renderMarkdown } from "../report/run/document.ts";
import { renderStepSummary } from "../report/run/github.ts";
import { renderJunit } from "../report/run/junit.ts";
import { LANGS } from "../text/lang.ts";
import { LANGUAGES } from "../text/languages.ts";
import { ENGLISH, type Language, say } from "../text/say.ts";
import { writeFileAtomic } from "../util/files/atomic-file.ts";
import { readAliases, renderRenamed } from "./aliases.ts";
import { findOtherVersion, type Rerendered } from "./other-version.ts";
import { type OpenedRun, readRunEvents, withRun } from "./read-run.ts";
import { DIGESTS_FILE, digestsText } from "./redacted-journal.ts";
import { SUMS_FILE } from "./sums.ts";

/** Other users may read reports. */
const REPORT_MODE = 0o644;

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

/**
 * Renders the run in a folder in one format. Machine-readable formats are always English. Throws
 * RUN_UNKNOWN without a journal.
 */
export function renderRun(dir: string, format: string, language: Language): string {
  const spoken = LOCALIZED_FORMATS.has(format) ? language : ENGLISH;
  return withRun(dir, (run) => renderFolder(run, run.print(spoken), format, spoken));
}

/** `renderAs`, except that a redacted copy's pages get names in place of its tokens. */
function renderFolder(
  run: OpenedRun,
  ...[record, format, language = ENGLISH]: Parameters<typeof renderAs>
): string {
  const aliases = LOCALIZED_FORMATS.has(format) ? readAliases(run.dir) : null;
  if (aliases === null) return renderAs(record, format, language);
  return renderRenamed(aliases, language, (rename) =>
    renderAs(run.print(language, rename), format, language),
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
  return withRun(dir, (run) => renderDerivedFiles(run, run.print(ENGLISH)));
}

function renderDerivedFiles(
  run: OpenedRun,
  record: RunRecord,
  wanted: Language = ENGLISH,
): ReadonlyMap<string, string> {
  const files = Object.entries(FILES).map(
    ([name, format]) => [name, renderFolder(run, record, format)] as const,
  );
  const runbook = writtenRunbook(record.steps.flatMap(({ acts }) => acts));
  return new Map([
    ...files,
    ...(runbook === null ? [] : [[RUNBOOK_FILE, runbook] as const]),
    [DIGESTS_FILE, digestsText(run.events, run.head)],
    ...renderTranslations(run, wanted),
  ]);
}

/** Expected contents of the translated reports that a folder already has, and of `wanted`. */
function renderTranslations(
  run: OpenedRun,
  wanted: Language,
): readonly (readonly [name: string, content: string])[] {
  return LANGS.flatMap((lang) => {
    const existing = TRANSLATED.filter(
      (format) =>
        lang !== "en" &&
        (lang === wanted.lang || existsSync(join(run.dir, `report.${lang}.${format}`))),
    );
    if (existing.length === 0) return [];
    const language = LANGUAGES[lang];
    const record = run.print(language);
    return existing.map(
      (format) =>
        [`report.${lang}.${format}`, renderFolder(run, record, format, language)] as const,
    );
  });
}

/**
 * Writes the derived files into a run's folder. Except for existing translations they are English,
 * so they rebuild byte for byte in any locale.
 */
export function writeReports(dir: string): RunRecord {
  return withRun(dir, (run) => {
    const record = run.print(ENGLISH);
    for (const [name, content] of renderDerivedFiles(run, record))
      writeFileAtomic(join(dir, name), content, REPORT_MODE);
    return record;
  });
}

/** Today's reports of a run whose reports another version wrote. Null for any other run. */
export function rerenderStoredRun(dir: string, language: Language): Rerendered | null {
  return withRun(dir, (run) => {
    const hasReports = ["run.json", SUMS_FILE].some((name) => existsSync(join(dir, name)));
    if (!hasReports || findOtherVersion(dir, run.events) === null) return null;
    const files = renderDerivedFiles(run, run.print(ENGLISH), language);
    return { files, verdict: run.print(language).verdict };
  });
}

/**
 * Writes report.LANG.html and report.LANG.md and returns the record in that language. For English
 * it writes nothing and returns null.
 */
export function writeTranslated(dir: string, language: Language): RunRecord | null {
  if (language.lang === "en") return null;
  return withRun(dir, (run) => {
    const record = run.print(language);
    for (const format of TRANSLATED)
      writeFileAtomic(
        join(dir, `report.${language.lang}.${format}`),
        renderFolder(run, record, format, language),
        REPORT_MODE,
      );
    return record;
  });
}

/** File name of the HTML report in this language. */
export function reportPage({ lang }: Language): string {
  return lang === "en" ? "report.html" : `report.${lang}.html`;
}
