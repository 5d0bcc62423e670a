// Builds an audit pack: a period's runs, which `firedrill report pack` collects for an auditor. A
// pack is itself a reports folder, with the index and ledger in their usual places.

import { existsSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { renderWithAliases } from "../../../../evidence/aliases.ts";
import type { KnownKey } from "../../../../evidence/known-keys.ts";
import {
  isRedactedLedger,
  type LedgerRead,
  ledgerToRead,
  REDACTED_LEDGER,
  readLedger,
  readLedgerText,
} from "../../../../evidence/ledger/read.ts";
import { readRunRecord } from "../../../../evidence/read-run.ts";
import { digestFile, SUMS_FILE, sha256Sums } from "../../../../evidence/sums.ts";
import { verifyFolder } from "../../../../evidence/verify/folder.ts";
import { ledgerFile } from "../../../../journal/ledger.ts";
import { digestResult } from "../../../../measure/fold/result-digest.ts";
import { ENGLISH, isMessage, type Message, say, type Text } from "../../../../text/say.ts";
import type { Period } from "../../../../util/period.ts";
import { isWithin } from "../../../../util/period.ts";
import { exerciseRunFolders, verifyExercise } from "../../../exercises/evidence/verify.ts";
import { auditAttempts } from "../../report/controls/attempts.ts";
import { clausesJson, clausesModel } from "../../report/controls/clauses/model.ts";
import { renderClauses } from "../../report/controls/clauses/page.ts";
import type { KnownDrill } from "../../report/controls/coverage.ts";
import { type OscalRun, renderOscal } from "../../report/controls/oscal.ts";
import { controlsHtml, controlsMarkdown } from "../../report/controls/page.ts";
import { ledgerDigests } from "../redact/lines.ts";
import {
  collectNames,
  nameClusters,
  type Redaction,
  redactLedger,
  redactProblem,
  redactRun,
} from "../redact/run.ts";
import { buildIndex, writeIndex } from "../reports-index.ts";
import { copyFiles } from "./files.ts";
import type { PackedFolder, PackedRun, PackResult } from "./packed.ts";
import { packReadme } from "./readme.ts";
import type { SelectedRun, Selection } from "./select.ts";
import { verifyRecord } from "./verify-record.ts";

export interface PackRequest {
  readonly reportsDir: string;
  readonly period: Period;
  readonly selection: Selection;
  /** An empty folder to build the pack in. */
  readonly staging: string;
  readonly keys: readonly KnownKey[];
  readonly drills: readonly KnownDrill[];
  /** Null means no redaction. */
  readonly redaction: Pick<Redaction, "fields" | "words" | "tokens"> | null;
  /** The day (YYYY-MM-DD, UTC) that ages and "overdue" in the index refer to. */
  readonly asOf: string;
}

/** Writes the pack. Throws on disk errors; an unreadable run is skipped and reported. */
export function buildPack(request: PackRequest): PackResult {
  const { reportsDir, period, selection, staging } = request;
  const ledger = readLedger(reportsDir);
  const redaction = withNames(request, ledger);
  const leftOut: { folder: string; why: Text }[] = selection.unreadable.map((folder) => ({
    folder,
    why: say`the journal does not say when the run started`,
  }));
  const runs: PackedRun[] = [];
  // The ledger comes first because redacted runs are verified against it.
  writeLedger(request, redaction);
  for (const run of selection.runs) {
    const packed = packRun(run, request, redaction);
    if (isMessage(packed)) leftOut.push({ folder: run.folder, why: packed });
    else runs.push(packed);
  }
  const exercises =
    redaction === null
      ? selection.exercises.map((folder) => packExercise(folder, request, runs))
      : [];
  const withheld = selection.exercises.length - exercises.length;
  const input = buildIndex(staging, { asOf: request.asOf });
  const index = {
    ...input,
    attempts: input.attempts.filter(({ openedAt }) => isWithin(period, openedAt)),
    // Runs outside the period are absent on purpose, so don't report them as ledger problems.
    problems: [
      ...input.runProblems,
      ...ledger.problems.map((each) =>
        redaction === null ? each : redactProblem(each, redaction),
      ),
    ],
  };
  writeIndex(staging, index);
  const audited = { ...index, drills: request.drills };
  const attempts = auditAttempts(audited);
  const write = (name: string, text: string): void => writeFileSync(join(staging, name), text);
  if (runs.length > 0)
    write(
      "oscal-ar.json",
      renderOscal(
        runs.map((run) => oscalRun(run, staging)),
        period.name,
      ),
    );
  const writePage = (name: string, render: (named: typeof audited) => string): void =>
    write(name, renderWithAliases(audited, index.aliases, ENGLISH, render));
  writePage("controls.md", (named) => controlsMarkdown(auditAttempts(named), period.name));
  writePage("controls.html", (named) => controlsHtml(auditAttempts(named), period.name));
  writePage("clauses.html", (named) => renderClauses(clausesModel(named, { period })));
  write("clauses.json", clausesJson(clausesModel(audited, { period })));
  const verify = verifyRecord({ runs, exercises }, request.keys.length > 0, redaction !== null);
  write("verify.json", verify.json);
  write("verify.txt", verify.text);
  write(
    "README.md",
    packReadme({
      period: period.name,
      runs: runs.length,
      exercises: selection.exercises.length,
      leftOut,
      ledgerOnly: attempts.filter(({ entry }) => entry === null),
      redacted: redaction !== null,
    }),
  );
  write(SUMS_FILE, sha256Sums(staging));
  return { runs, exercises, withheld, leftOut };
}

function withNames(
  { redaction, reportsDir, selection }: PackRequest,
  ledger: LedgerRead,
): Redaction | null {
  if (redaction === null) return null;
  const folders = selection.runs.map(({ folder }) => join(reportsDir, folder));
  return {
    ...redaction,
    names: collectNames(folders, ledger.entries),
    clusters: nameClusters(folders, redaction),
    ledgerDigest: ledgerDigests(
      readLedgerText(ledgerToRead(reportsDir)).text,
      redaction.tokens.standIn,
    ),
  };
}

function packRun(
  run: SelectedRun,
  { reportsDir, staging, keys }: PackRequest,
  redaction: Redaction | null,
): PackedRun | Message {
  const from = join(reportsDir, run.folder);
  const to = join(staging, run.folder);
  if (redaction === null) {
    const verified = verifyFolder(from, { keys, ledger: null });
    copyFiles(from, to);
    return { ...run, verified, record: readRunRecord(to) };
  }
  const original = readRunRecord(from);
  const { problem } = original.journal;
  // Redacting a broken chain would make a gap look like a redaction.
  if (problem !== null) return say`the run's journal is damaged and cannot be redacted: ${problem}`;
  redactRun(from, to, redaction);
  const record = readRunRecord(to);
  if (digestResult(record) === digestResult(original))
    return { ...run, verified: verifyFolder(to, { keys, ledger: null }), record };
  rmSync(to, { recursive: true });
  return say`a redacted copy would show another result than the run had`;
}

function packExercise(
  folder: string,
  { reportsDir, staging, keys }: PackRequest,
  runs: readonly PackedRun[],
): PackedFolder {
  const from = join(reportsDir, folder);
  const own = new Set(exerciseRunFolders(from).map((dir) => basename(dir)));
  const results = runs.filter((run) => own.has(run.folder)).map(({ verified }) => verified);
  copyFiles(from, join(staging, folder));
  return { folder, verified: verifyExercise(from, keys, results) };
}

/** Copies the ledger, verbatim or redacted. */
function writeLedger({ reportsDir, staging }: PackRequest, redaction: Redaction | null): void {
  const file = ledgerToRead(reportsDir);
  const isCopy = isRedactedLedger(file);
  const text = isCopy && redaction !== null ? "" : readLedgerText(file).text;
  if (redaction === null) {
    if (text !== "")
      writeFileSync(isCopy ? join(staging, REDACTED_LEDGER) : ledgerFile(staging), text);
    return;
  }
  const redacted = redactLedger(text, redaction);
  if (redacted !== "") writeFileSync(join(staging, REDACTED_LEDGER), redacted);
}

function oscalRun({ folder, record }: PackedRun, staging: string): OscalRun {
  const names = ["run.json", "events.jsonl", "report.html"].filter((name) =>
    existsSync(join(staging, folder, name)),
  );
  return {
    record,
    files: names.map((name) => ({
      name,
      href: `${encodeURIComponent(folder)}/${name}`,
      sha256: digestFile(join(staging, folder, name)),
    })),
  };
}
