// Reads what is certain in a dead run's journal and its copy, and rebuilds a damaged journal from
// that. The damaged file is kept beside the new one, byte for byte.

import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { isRawMeasurement, type RunEvent } from "../core/records/event.ts";
import { recordField } from "../core/records/recorded.ts";
import { findUnknownSteps } from "../core/records/unknown-steps.ts";
import { say, type Text } from "../text/say.ts";
import { wallNow } from "../util/clock.ts";
import { sha256 } from "../util/digest.ts";
import { writeFileAtomic } from "../util/files/atomic-file.ts";
import { isObject, parseJson } from "../util/json.ts";
import { randomHex } from "../util/random.ts";
import { appendToCopy, type JournalCopy, readCopy, replaceCopy } from "./copy.ts";
import { CHAIN_START, continueJournal, type Journal, readJournal } from "./journal.ts";

export interface JournalFiles {
  readonly journal: string;
  /** Absent for a run from another machine. */
  readonly journalCopy?: string | undefined;
}

export interface Salvage {
  /** An intact chain. After damage, its last event is `journal.salvaged`. */
  readonly events: readonly RunEvent[];
  /** The damage to the file, or null. */
  readonly problem: Text | null;
  /** The copy confirms that no step is missing. */
  readonly isConfirmed: boolean;
}

/** Reads a dead run's events, and changes no file. They are empty if nothing is left of them. */
export function salvageJournal({ journal, journalCopy }: JournalFiles): Salvage {
  const read = existsSync(journal) ? readJournal(journal) : null;
  const copy = readCopy(journalCopy);
  const problem = read?.problem ?? compareWithCopy(read?.events ?? [], copy);
  if (problem === null) {
    const events = read?.events ?? [];
    return { events, problem, isConfirmed: isUpToDate(copy, events) };
  }
  const bytes = read === null ? Buffer.alloc(0) : readFileSync(journal);
  const { certain, isEndLost } = readCertainLines(bytes.toString("utf8"));
  const bySeq = new Map([...certain, ...copy.events].map((event) => [event.seq, event]));
  const merged = [...bySeq.values()].toSorted((a, b) => a.seq - b.seq);
  const isConfirmed = isUpToDate(copy, merged);
  const lastGap = isEndLost
    ? merged.length
    : merged.findLastIndex(({ seq }, index) => seq !== (merged[index - 1]?.seq ?? -1) + 1);
  const salvaged: RunEvent = {
    seq: merged.length,
    ts: wallNow().toISOString(),
    atMs: merged.at(-1)?.atMs ?? 0,
    prev: CHAIN_START,
    salt: randomHex(8),
    type: "journal.salvaged",
    data: {
      ...recordField("problem", problem),
      keptAs: bytes.length === 0 ? null : damagedName("events.jsonl", bytes),
      unknown: isConfirmed || lastGap < 0 ? [] : findUnknownSteps(merged, lastGap),
    },
  };
  return { events: chainEvents([...merged, salvaged]), problem, isConfirmed };
}

/** The name under which the damaged content of a journal is kept. */
export function damagedName(name: string, bytes: Buffer): string {
  return name.replace(/\.jsonl$/, `.damaged-${sha256(bytes).slice(0, 8)}.jsonl`);
}

/** Continues a dead run's journal and its copy, after rebuilding the journal if it is damaged. */
export function reopenJournal(
  { journal, journalCopy }: JournalFiles,
  { events, problem, isConfirmed }: Salvage,
  anchorMs: number,
  onEvent: (event: RunEvent) => void,
): Journal {
  if (problem !== null) {
    mkdirSync(dirname(journal), { recursive: true, mode: 0o700 });
    const bytes = existsSync(journal) ? readFileSync(journal) : Buffer.alloc(0);
    if (bytes.length > 0) writeFileAtomic(damagedName(journal, bytes), bytes);
    writeFileAtomic(journal, events.map((event) => `${JSON.stringify(event)}\n`).join(""));
  }
  if (journalCopy !== undefined) replaceCopy(journalCopy, isConfirmed ? events : null);
  return continueJournal(journal, anchorMs, (event) => {
    if (journalCopy !== undefined && isConfirmed) appendToCopy(journalCopy, event);
    onEvent(event);
  });
}

/** Finds what no chain can show: a cut between two lines, or an edit of the last one. */
function compareWithCopy(events: readonly RunEvent[], copy: JournalCopy): Text | null {
  const last = copy.events.at(-1);
  if (last === undefined) return null;
  const content = (event?: RunEvent): string => JSON.stringify({ ...event, seq: 0, prev: "" });
  return content(events.find(({ salt }) => salt === last.salt)) === content(last)
    ? null
    : say`line ${Math.min(events.length, last.seq) + 1} is missing or changed`;
}

/** A runner can die between the two writes of an event, but it acts only after both. */
function isUpToDate({ events: copied, isIntact }: JournalCopy, all: readonly RunEvent[]): boolean {
  return isIntact && all.filter((event) => !isRawMeasurement(event)).length <= copied.length + 1;
}

/**
 * A line is certain if a later one names its digest. Nothing names the last line, which counts if
 * it follows the line before it.
 */
function readCertainLines(text: string): {
  readonly certain: readonly RunEvent[];
  readonly isEndLost: boolean;
} {
  const named = new Set(text.matchAll(/"prev":"([0-9a-f]{64})"/g).map(([, digest]) => digest));
  const lines = text.split("\n");
  const torn = lines.pop() ?? "";
  const certain = lines.flatMap((line) => (named.has(sha256(line)) && parseEvent(line)) || []);
  const [last, before] = [lines.at(-1) ?? "", lines.at(-2)];
  const parsed = parseEvent(last);
  const isLastCertain =
    !torn.includes('"salt"') &&
    !named.has(sha256(last)) &&
    parsed?.prev === (before === undefined ? CHAIN_START : sha256(before)) &&
    parsed.seq === (certain.at(-1)?.seq ?? -1) + 1;
  return {
    certain: isLastCertain ? [...certain, parsed] : certain,
    isEndLost: torn !== "" || !isLastCertain,
  };
}

function parseEvent(line: string): RunEvent | null {
  const value = parseJson(line);
  const isEvent = isObject(value) && typeof value["type"] === "string" && isObject(value["data"]);
  return isEvent ? (value as unknown as RunEvent) : null;
}

/** Numbers and chains events. Lines before the first lost one keep their bytes. */
function chainEvents(events: readonly RunEvent[]): readonly RunEvent[] {
  let prev = CHAIN_START;
  return events.map((event, seq) => {
    const chained = { ...event, seq, prev };
    prev = sha256(JSON.stringify(chained));
    return chained;
  });
}
