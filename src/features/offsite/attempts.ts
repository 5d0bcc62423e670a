// The attempts of a reports folder, as a bucket's records list them.

import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { EXIT } from "../../core/outcome.ts";
import type { RunEvent } from "../../core/records/event.ts";
import { historyName, lastingTarget } from "../../core/records/subject.ts";
import { SUMS_FILE } from "../../evidence/sums.ts";
import { type LedgerEntry, readChain } from "../../journal/ledger-chain.ts";
import { sawHarm } from "../../measure/harms/saw-harm.ts";
import { parseJson } from "../../util/json.ts";
import { readRecord, readSummary } from "../audit/evidence/run-summary.ts";
import { listExercises, readExercise } from "../exercises/journal/exercise-journal.ts";
import { type Attempt, subjectFields } from "./core/records/bucket-records.ts";

export interface Filing {
  readonly writer: string;
  /** Null files each attempt under its own target. */
  readonly cluster: string | null;
  readonly round: string | null;
}

export interface FiledAttempt {
  readonly cluster: string;
  readonly attempt: Attempt;
}

/** A page shows one sentence; the report has the rest. */
const MAX_TEXT_LENGTH = 600;

/**
 * Lists a folder's runs and exercises. Until `isOver`, a run without reports counts as open, so
 * that the next process to find it writes them. Times use this machine's clock.
 */
export function listAttempts(
  reportsDir: string,
  ledger: string,
  filing: Filing,
  isOver: boolean,
): readonly FiledAttempt[] {
  const common = { writer: filing.writer, ...(filing.round !== null && { round: filing.round }) };
  const entries = readChain(ledger).lines.map(({ entry }) => entry);
  const runs = [...Map.groupBy(entries, ({ run }) => run).values()].flatMap((lines) => {
    const [first] = lines;
    if (first === undefined) return [];
    const attempt = { ...common, ...runAttempt(join(reportsDir, first.run), first, lines, isOver) };
    return [{ cluster: filing.cluster ?? historyName(first.target), attempt }];
  });
  const exercises = listExercises(reportsDir).map((dir) => {
    const { events } = readExercise(dir);
    const { plan, digest } = events[0].data;
    const attempt = {
      ...common,
      ...EMPTY_RESULT,
      run: basename(dir),
      playbook: plan.name,
      at: events[0].ts,
      lines: events.length,
      hasFolder: true,
      exercise: digest,
    };
    return {
      cluster: filing.cluster ?? historyName(`${plan.target.type}:${plan.target.name}`),
      attempt,
    };
  });
  return [...runs, ...exercises];
}

const EMPTY_RESULT = {
  cadence: null,
  outcome: null,
  exitCode: null,
  hasResult: false,
  hasFolder: false,
  text: "",
} as const;

function runAttempt(
  dir: string,
  first: LedgerEntry,
  lines: readonly LedgerEntry[],
  isOver: boolean,
) {
  const [started] = readEventsByType(dir, "run.started");

  const isWritten = isOver || started === undefined || existsSync(join(dir, SUMS_FILE));
  const closed = isWritten ? lines.findLast(({ event }) => event === "closed") : undefined;
  const summary = closed === undefined || started === undefined ? null : readSummary(dir).summary;

  const isOpen =
    started !== undefined &&
    (closed === undefined || (closed.exitCode === EXIT.leftBroken && !isGivenUp(dir)));

  return {
    run: first.run,
    playbook: first.playbook,
    ...(started === undefined
      ? { ...ledgerSubject(first), cadence: null }
      : journalSubject(dir, started.data)),
    at: first.ts,
    lines: closed === undefined ? 1 : lines.length,
    outcome: closed?.outcome ?? null,
    exitCode: closed?.exitCode ?? null,
    hasResult: hasResult(summary),
    hasFolder: started !== undefined,
    text: attemptText(summary, closed),
    ...backupFields(summary),
    ...harmFields(dir, summary),
    ...(isOpen && { openOn: targetIdentity(started.data) }),
    ...approvalFields(dir, first.run, started?.data),
  };
}

type Started = Extract<RunEvent, { type: "run.started" }>["data"];
type Summary = ReturnType<typeof readSummary>["summary"] | null;

function journalSubject(dir: string, run: Started) {
  const [planned] = readEventsByType(dir, "plan.resolved");
  return {
    ...subjectFields({ run, plan: planned?.data.plan ?? null }),
    ...(run.source && { source: run.source }),
    cadence: run.playbook.cadence ?? null,
  };
}

function targetIdentity({ target: { type, name, fingerprint } }: Started) {
  return { type, name, fingerprint };
}

function hasResult(summary: Summary): boolean {
  return (
    summary?.hasResult === true && (summary.outcome === "passed" || summary.outcome === "failed")
  );
}

function attemptText(summary: Summary, closed: LedgerEntry | undefined): string {
  return shortenMiddle(summary?.text ?? closed?.detail ?? "");
}

function harmFields(dir: string, summary: Summary): Pick<Attempt, "sawHarm"> {
  const lacksVerdict = summary !== null && !hasResult(summary);
  return lacksVerdict && sawHarm(readRecord(dir).record) ? { sawHarm: true } : {};
}

function backupFields(summary: Summary) {
  return {
    ...(summary?.backup != null && { backup: summary.backup }),
    ...(summary?.outcome === "passed" &&
      summary.traits.includes("restored") && { restoredBackup: true }),
  };
}

function approvalFields(
  dir: string,
  run: string,
  started: Started | undefined,
): Pick<Attempt, "approval"> {
  const [used] = readEventsByType(dir, "approval.used");
  if (used === undefined) return {};
  return { approval: { nonce: used.data.approved.nonce, usedBy: started?.exercise?.id ?? run } };
}

/** For an attempt that ended before it had a folder. */
function ledgerSubject({ subject, target }: LedgerEntry): Pick<Attempt, "subject" | "target"> {
  return {
    ...(subject !== undefined && { subject }),
    ...(lastingTarget(target) !== "" && { target }),
  };
}

/** Cuts from the middle, since a reason starts with the problem and ends with the fix. */
function shortenMiddle(text: string): string {
  if (text.length <= MAX_TEXT_LENGTH) return text;
  const half = MAX_TEXT_LENGTH / 2;
  return `${text.slice(0, half).replace(/\s\S*$/, "")} … ${text.slice(-half).replace(/^\S*\s/, "")}`;
}

/** `recover --forget` closes a run without scanning for leftovers. */
function isGivenUp(dir: string): boolean {
  const [recovered, scanned] = [
    readEventsByType(dir, "recover.started").at(-1),
    readEventsByType(dir, "residue.scanned").at(-1),
  ];
  return recovered !== undefined && recovered.seq > (scanned?.seq ?? 0);
}

/** Parses only the lines of that type, because this runs while a fault is active. */
function readEventsByType<Type extends RunEvent["type"]>(
  dir: string,
  type: Type,
): readonly Extract<RunEvent, { type: Type }>[] {
  const file = join(dir, "events.jsonl");
  const lines = existsSync(file) ? readFileSync(file, "utf8").split("\n").slice(0, -1) : [];
  return lines
    .filter((line) => line.includes(`"type":"${type}"`))
    .map((line) => parseJson(line) as RunEvent | undefined)
    .filter((event): event is Extract<RunEvent, { type: Type }> => event?.type === type);
}
