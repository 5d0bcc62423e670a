// Reads the record of the run in a folder: from its journal, or as another version stored it.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createError, FiredrillError } from "../core/errors.ts";
import { refuseCrlf } from "../core/line-ends.ts";
import type { RunEvent } from "../core/records/event.ts";
import type { RunRecord } from "../core/records/record.ts";
import { readJournal } from "../journal/journal.ts";
import { foldRun } from "../measure/fold/fold.ts";
import { printRecord } from "../measure/fold/print-record.ts";
import { findSealer } from "../stored/events.ts";
import { noteOtherVersion, translateStored } from "../stored/record.ts";
import { ENGLISH, type Language, type Message, say, type Text } from "../text/say.ts";
import { version } from "../util/version.ts";
import { REDACTION_FILE, type Rename } from "./aliases.ts";
import { hasResult, readStoredRecord } from "./other-version.ts";
import { DIGESTS_FILE, parseDigests, readRedactedJournal } from "./redacted-journal.ts";

interface Events {
  readonly events: readonly RunEvent[];
  readonly head: string;
  readonly problem: Message | null;
}

/**
 * The events of a run's folder, of a redacted copy too. Throws RUN_UNKNOWN when there is no
 * journal.
 */
export function readRunEvents(dir: string): Events {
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

/** A run's folder, with its record in any language. */
export interface OpenedRun extends Events {
  readonly dir: string;
  /** `rename` changes the texts before sentences are made, because these may cut a text short. */
  readonly print: (language: Language, rename?: Rename) => RunRecord;
}

/**
 * The record of the run in a folder, in English by default. Throws RUN_UNKNOWN without a journal.
 */
export function readRunRecord(dir: string, language: Language = ENGLISH): RunRecord {
  return withRun(dir, (run) => run.print(language));
}

/** An edited line can be valid JSON and still lack required fields. */
export function withRun<T>(dir: string, work: (run: OpenedRun) => T): T {
  const read = readRunEvents(dir);
  try {
    return work({ ...read, dir, print: createPrinter(dir, read, requireJournaledResult) });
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

/**
 * Prints the record of a run's events. A run that another version finished is read from its
 * run.json, and today's record of it only supplies translations. `check` sees any other record.
 */
export function createPrinter(
  dir: string,
  read: Events,
  check?: (record: RunRecord<Text>, read: Events) => void,
): OpenedRun["print"] {
  const stored = read.problem === null ? readStoredRecord(dir, read) : null;
  let folded: RunRecord<Text> | undefined;
  return (language, rename) => {
    const kept = stored && (rename?.(stored) ?? stored);
    if (kept !== null && language.lang === "en") return kept;
    const today = rename === undefined ? (folded ??= fold(read)) : fold(rename(read));
    if (kept !== null)
      return translateStored(kept, printRecord(today), printRecord(today, language));
    if (rename === undefined) check?.(today, read);
    return printRecord(noteOtherVersion(today), language);
  };
}

function fold({ events, head, problem }: Events): RunRecord<Text> {
  return foldRun(events, { head, problem });
}

/** Today's rules may replace a lost record of another version only with the same result. */
function requireJournaledResult(record: RunRecord<Text>, { events }: Events): void {
  const sealer = findSealer(events);
  const finished = events.findLast(({ type }) => type === "run.finished")?.data;
  if (!record.complete || sealer === version() || hasResult(record, finished)) return;
  throw createError(
    "JOURNAL_DAMAGED",
    say`the run.json of this run is missing or was changed, and Firedrill ${sealer ?? ""} judged the run by other rules`,
    say`restore run.json from another copy of the run, or render the run with that version`,
  );
}
