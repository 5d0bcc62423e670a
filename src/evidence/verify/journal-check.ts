// Verifies a journal independently from its bytes, digests and sequence numbers. It deliberately
// shares no code with the writer. docs/verify.py does the same in Python.
import { createHash } from "node:crypto";
import { type Message, say } from "../../text/say.ts";
import { sha256 } from "../../util/digest.ts";
import { isObject, parseJson } from "../../util/json.ts";
import { type ChainLine, diagnoseBreak } from "./journal-break.ts";

/** `prev` of a journal's first line. */
const START = "0".repeat(64);

export interface JournalCheck {
  /** Number of lines with an intact chain. */
  readonly lines: number;
  /** Digest of the last intact line. */
  readonly head: string;
  /** The first problem, with its line number, or null. */
  readonly problem: Message | null;
  /** The last line is a seal that counts the lines before it. */
  readonly sealed: boolean;
  /** Digest of the file at each seal. A run that was left broken and recovered later has two. */
  readonly seals: readonly { readonly line: number; readonly digest: string }[];
  /** From the first line; null if missing. */
  readonly run: string | null;
  readonly ledgerHead: string | null;
  /** The version that last sealed the journal, or else the one that began it. */
  readonly toolVersion: string | null;
  /** Time of the last `run.finished`, Unix ms. */
  readonly finishedAt: number | null;
  /** Data of the last `run.finished`. */
  readonly finished: unknown;
}

/**
 * Checks a journal for complete lines, sequence numbers, the hash chain, a single run and correctly
 * placed seals. Bad content never throws.
 */
export function checkJournal(bytes: Buffer): JournalCheck {
  const lines = chainLines(bytes);
  const fileHash = createHash("sha256");
  const seals: { line: number; digest: string }[] = [];
  let head = START;
  let problem: Message | null = lines.length === 0 ? say`the journal is empty` : null;
  let intactLines = 0;
  let sealedBy: string | null = null;
  for (const [index, line] of lines.entries()) {
    problem = diagnoseBreak(lines, index, head) ?? orderProblem(lines, index);
    if (problem !== null) break;
    fileHash.update(bytes.subarray(line.from, line.to + 1));
    head = line.digest;
    intactLines = index + 1;
    if (eventType(line) !== "run.sealed") continue;
    if (eventData(line)["events"] !== index) {
      problem = say`the journal's seal entry (line ${index + 1}) says that ${String(eventData(line)["events"])} lines precede it, but the actual count is ${index}`;
      break;
    }
    sealedBy = stringField(eventData(line), "sealedBy");
    seals.push({ line: index + 1, digest: fileHash.copy().digest("hex") });
  }
  const last = lines.at(-1);
  const first = lines[0];
  const data = first === undefined ? {} : eventData(first);
  const finished = lines
    .slice(0, intactLines)
    .findLast((line) => eventType(line) === "run.finished")?.event;
  return {
    lines: intactLines,
    head,
    problem,
    sealed: problem === null && last !== undefined && eventType(last) === "run.sealed",
    seals,
    run: stringField(data, "run"),
    ledgerHead: stringField(data, "ledgerHead"),
    toolVersion: sealedBy ?? (isObject(data["tool"]) ? stringField(data["tool"], "version") : null),
    finishedAt: parseTime(finished?.["ts"]),
    finished: finished?.["data"],
  };
}

function chainLines(bytes: Buffer): readonly ChainLine[] {
  const lines: ChainLine[] = [];
  for (let from = 0; from < bytes.length;) {
    const end = bytes.indexOf(0x0a, from);
    const to = end < 0 ? bytes.length : end;
    const raw = bytes.subarray(from, to);
    const event = parseJson(raw.toString("utf8"));
    lines.push({
      from,
      to,
      whole: end >= 0,
      digest: sha256(raw),
      event: isObject(event) ? event : null,
    });
    from = to + 1;
  }
  return lines;
}

/** A journal starts exactly one run, in its first line, and only a recovery may follow a seal. */
function orderProblem(lines: readonly ChainLine[], index: number): Message | null {
  const line = lines[index];
  const before = lines[index - 1];
  if (line === undefined) return null;
  if (index === 0 && eventType(line) !== "run.started") return say`line 1 does not start a run`;
  if (index > 0 && eventType(line) === "run.started")
    return say`line ${index + 1} starts another run (${stringField(eventData(line), "run") ?? say`unknown`})`;
  if (
    before !== undefined &&
    eventType(before) === "run.sealed" &&
    eventType(line) !== "recover.started"
  )
    return say`line ${index + 1} was added after the journal was sealed at line ${index}`;
  return null;
}

function parseTime(ts: unknown): number | null {
  const ms = typeof ts === "string" ? Date.parse(ts) : Number.NaN;
  return Number.isNaN(ms) ? null : ms;
}

function eventType(line: ChainLine): unknown {
  return line.event?.["type"];
}

function eventData(line: ChainLine): Readonly<Record<string, unknown>> {
  const data = line.event?.["data"];
  return isObject(data) ? data : {};
}

function stringField(object: Readonly<Record<string, unknown>>, key: string): string | null {
  const value = object[key];
  return typeof value === "string" ? value : null;
}
