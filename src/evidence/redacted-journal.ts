// Reads a redacted journal and checks each line against the original line digests, which the run's
// signed SHA256SUMS covers.

import type { RunEvent } from "../core/records/event.ts";
import { isMarked, readRedactionMark } from "../core/records/redaction-mark.ts";
import { CHAIN_START } from "../journal/journal.ts";
import { upgradeEvent } from "../stored/events.ts";
import { counted, type Message, say } from "../text/say.ts";
import { sha256 } from "../util/digest.ts";
import { isObject, parseJson } from "../util/json.ts";

export const DIGESTS_FILE = "events.digests";

export interface RedactedJournal {
  readonly events: readonly RunEvent[];
  /** Digest of the last original line. */
  readonly head: string;
  /** The first problem, with its line number; null if every line checks out. */
  readonly problem: Message | null;
  readonly redactedLines: number;
  readonly sealed: boolean;
}

/** Parses events.digests; null unless it has one digest per line. */
export function parseDigests(text: string): readonly string[] | null {
  const lines = text.split("\n");
  if (lines.pop() !== "" || lines.some((line) => !/^[0-9a-f]{64}$/.test(line))) return null;
  return lines;
}

/**
 * events.digests of a journal: each line's digest is the next line's `prev`, and the last one is
 * the head.
 */
export function digestsText(events: readonly Pick<RunEvent, "prev">[], head: string): string {
  if (events.length === 0) return "";
  return [...events.slice(1).map(({ prev }) => prev), head].map((digest) => `${digest}\n`).join("");
}

/**
 * Checks that each unchanged line hashes to its listed digest, each redacted line states it, and
 * each line references the previous one. Bad content never throws.
 */
export function readRedactedJournal(text: string, digests: readonly string[]): RedactedJournal {
  const events: RunEvent[] = [];
  const lines = text.split("\n");
  let redactedLines = 0;
  let problem: Message | null = lines.pop() === "" ? null : say`the last line is cut off`;
  for (const [index, line] of lines.entries()) {
    const value = parseJson(line);
    const found = lineProblem(value, line, index, digests);
    if (!isObject(value) || found !== null) {
      problem = found;
      break;
    }
    if (readRedactionMark(value) !== null) redactedLines += 1;
    events.push(upgradeEvent(value as unknown as RunEvent));
  }
  if (problem === null && lines.length !== digests.length)
    problem = say`the journal has ${counted(lines.length, "line")}, but the digests file lists ${counted(digests.length, "digest")}`;
  const last = events.at(-1);
  const sealed =
    problem === null && last?.type === "run.sealed" && last.data.events === events.length - 1;
  return {
    events,
    head: digests[events.length - 1] ?? CHAIN_START,
    problem,
    redactedLines,
    sealed,
  };
}

function lineProblem(
  value: unknown,
  text: string,
  index: number,
  digests: readonly string[],
): Message | null {
  const line = index + 1;
  if (!isObject(value)) return say`line ${line} is not an event`;
  const mark = readRedactionMark(value);
  if (mark === null && isMarked(value)) return say`line ${line} has an invalid redaction mark`;
  if (mark !== null && mark.line !== digests[index])
    return say`line ${line} is redacted, but its digest does not match the original`;
  if (mark === null && sha256(text) !== digests[index])
    return say`line ${line} was changed, but is not marked as redacted`;
  if (value["seq"] !== index) return say`line ${line} is out of order`;
  if (value["prev"] !== (index === 0 ? CHAIN_START : digests[index - 1]))
    return say`the hash chain breaks between line ${line} and the previous line`;
  return typeof value["type"] === "string" ? null : say`line ${line} is not an event`;
}
