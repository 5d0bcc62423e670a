// Verifies that a run's folder is unchanged. Runs every check, and reports the first failure and
// anything it could not check.
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { errorLine } from "../../core/errors.ts";
import type { RunRecord } from "../../core/records/record.ts";
import { featureVerifiers } from "../../features/joined/verifiers.ts";
import { counted, type Message, say } from "../../text/say.ts";
import { attestedResult, runStatement } from "../statement.ts";
import { type ApprovalRequest, checkApproval } from "./approval.ts";
import type { Check, CheckResults } from "./check.ts";
import { checkFiles, checkRebuilt, findDoubt, NOTHING_COMPARED } from "./files.ts";
import { checkJournal, type JournalCheck } from "./journal-check.ts";
import { checkLedger } from "./ledger.ts";
import { concludeChecks, LIMITS, type VerifyResult } from "./result.ts";
import { checkSignatures } from "./signatures.ts";
import { checkStoredResult } from "./stored-result.ts";
import type { TrustedInputs } from "./verifier.ts";

export interface VerifyOptions extends TrustedInputs {
  /** Absent if the approval's signatures were not checked. */
  readonly approval?: ApprovalRequest | undefined;
  /** Rebuilds every derived file from a folder's journal, run.json first. Throws if it can't. */
  readonly rebuild: (dir: string) => ReadonlyMap<string, string>;
  /** Version of the program that rebuilds the files. */
  readonly version: string;
}

/** Checks a run's folder. Throws only when the folder itself cannot be read. */
export function verifyRun(dir: string, options: VerifyOptions): VerifyResult {
  const journalFile = join(dir, "events.jsonl");
  const journal: JournalCheck = existsSync(journalFile)
    ? checkJournal(readFileSync(journalFile))
    : { ...checkJournal(Buffer.alloc(0)), problem: say`missing` };
  const made = journal.problem === null ? tryRebuild(dir, options) : null;
  const rebuilt = made !== null && typeof made !== "string" ? made : null;
  const versions = { ran: journal.toolVersion, now: options.version };
  const files = checkFiles(dir, rebuilt, journal.sealed || !existsSync(journalFile), versions);
  const same = versions.ran === versions.now;
  const compared = rebuilt === null ? NOTHING_COMPARED : checkRebuilt(dir, rebuilt, versions);
  const record = rebuilt === null ? null : parseRebuiltRecord(rebuilt);
  const identity = checkIdentity(dir, journal);
  const ledger = checkLedger(options.ledger, journal);
  const signatures = checkSignatures(dir, {
    keys: options.keys,
    finishedAt: journal.finishedAt,
    listed: files.listed,
    statement:
      record !== null && same ? (keyId) => runStatement(record, files.listed, keyId) : null,
    result: record === null ? null : attestedResult(record),
  });
  const approval =
    record === null ? { checks: [], notChecked: [] } : checkApproval(record, options.approval);
  const added = featureVerifiers.flatMap(({ check }) => check?.(dir, options) ?? []);
  const checks = [
    ...files.checks,
    ...journalChecks(journal),
    ...(typeof made === "string" ? [rebuildFailure(made)] : []),
    ...checkStoredResult(dir, journal.finished, compared),
    ...compared.checks,
    ...identity.checks,
    ...ledger.checks,
    ...signatures.checks,
    ...approval.checks,
    ...added.flatMap((each) => each.checks),
  ];
  return {
    run: journal.run,
    ...concludeChecks(checks, findDoubt(files, compared, signatures.checks)),
    notChecked: [
      ...files.notChecked,
      ...(rebuilt === null
        ? [say`whether the reports match the journal (the journal is damaged)`]
        : []),
      ...compared.notChecked,
      ...identity.notChecked,
      ...ledger.notChecked,
      ...signatures.notChecked,
      ...approval.notChecked,
      ...added.flatMap((each) => each.notChecked),
      ...LIMITS,
    ],
  };
}

function tryRebuild(dir: string, { rebuild }: VerifyOptions): ReadonlyMap<string, string> | string {
  try {
    return rebuild(dir);
  } catch (error) {
    // A forged journal can have an intact hash chain and still contain invalid data.
    return errorLine(error);
  }
}

function rebuildFailure(why: string): Check {
  return {
    name: "run.json",
    ok: false,
    detail: say`the journal cannot be turned into a report: ${why}`,
  };
}

function parseRebuiltRecord(rebuilt: ReadonlyMap<string, string>): RunRecord | null {
  const text = rebuilt.get("run.json");
  // We just generated it, so it needs no validation.
  return text === undefined ? null : (JSON.parse(text) as RunRecord);
}

function journalChecks({ problem, lines, sealed, seals }: JournalCheck): readonly Check[] {
  if (problem !== null)
    return [{ name: "journal", ok: false, detail: say`${"events.jsonl"}: ${problem}` }];
  const earlier = seals.slice(0, -1).map(({ line }) => line);
  return [
    {
      name: "journal",
      ok: true,
      detail: say`events.jsonl: ${counted(lines, "line")}, hash chain intact`,
    },
    {
      name: "sealed",
      ok: sealed,
      detail: sealed
        ? sealText(lines - 1, earlier)
        : say`events.jsonl ends at line ${lines} without its final seal entry, so either the file was truncated or the run never finished`,
    },
  ];
}

function sealText(lines: number, earlier: readonly number[]): Message {
  return earlier.length === 0
    ? say`sealed after ${counted(lines, "line")}`
    : say`the journal was sealed after ${counted(lines, "line")}; a recovery added events after line ${earlier.join(", ")}`;
}

/** Compares the journal's run ID with the folder name, if that name is an ID. */
function checkIdentity(dir: string, { run }: JournalCheck): CheckResults {
  const folder = basename(dir);
  if (run === null) return { checks: [], notChecked: [] };
  if (!/^\d{8}T\d{6}Z-/.test(folder))
    return {
      checks: [],
      notChecked: [say`which run this is (the folder's name "${folder}" is not a run's id)`],
    };
  const detail: Message =
    folder === run
      ? say`folder and journal belong to run ${run}`
      : say`the folder is named ${folder}, but its journal belongs to run ${run}`;
  return { checks: [{ name: "identity", ok: folder === run, detail }], notChecked: [] };
}
