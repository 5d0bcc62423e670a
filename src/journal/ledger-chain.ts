// Reads a ledger and reports damage: a changed line, a gap, a torn tail, or an attempt closed but
// never opened. Every complete line is returned, so that one changed line doesn't hide the rest.
import type { Outcome } from "../core/outcome.ts";
import { isMarked, readRedactionMark } from "../core/records/redaction-mark.ts";
import { type Message, say } from "../text/say.ts";
import { sha256 } from "../util/digest.ts";
import { isObject, parseJson } from "../util/json.ts";
import { CHAIN_START } from "./journal.ts";

export interface LedgerEntry {
  readonly seq: number;
  readonly ts: string;
  readonly event: "opened" | "closed";
  readonly run: string;
  readonly playbook: string;
  readonly target: string;
  /** The backup, database or service. Absent if there is none or it is unknown. */
  readonly subject?: string;
  /** Ids of the playbook's drills, for an attempt without a folder. */
  readonly drills?: readonly string[];
  readonly operator: string;
  /** Only on "closed" entries. */
  readonly outcome: Outcome | null;
  readonly exitCode: number | null;
  readonly detail: string | null;
  /** Digest of the run's last journal line, when it has a journal. */
  readonly journalHead: string | null;
  readonly prev: string;
  /** Prevents guessing the line's names from its digest. */
  readonly salt?: string;
}

export interface ReadLine {
  readonly entry: LedgerEntry;
  /**
   * Digest of the original line's bytes without the newline. The next line's `prev` and a journal's
   * `ledgerHead` refer to it.
   */
  readonly digest: string;
}

export interface Chain {
  /** Readable lines, in file order. */
  readonly lines: readonly ReadLine[];
  /** Digest of the last line that ends in a newline. */
  readonly head: string;
  /** Number of the next line. */
  readonly nextSeq: number;
  /** Problems, in the order found. */
  readonly problems: readonly Message[];
  /** Text after the last newline, from an unfinished write. */
  readonly torn: string;
  /** Number of redacted lines. Their stated digest is trusted, so their content is unverified. */
  readonly redactedLines: number;
}

/** A parsed line of any chained file: its number, its `prev` and its value. */
export interface ChainLink<T> {
  readonly seq: number;
  readonly prev: string;
  readonly value: T;
  readonly mark: LineMark;
}

/** Result of checking a line's redaction mark. */
export interface LineMark {
  /** Digest of the original line; null if this line is not redacted. */
  readonly stated: string | null;
  readonly problem: ((line: number) => Message) | null;
}

/**
 * Reads a line's mark. Marks are valid only in a `redacted` copy; elsewhere they would make a
 * changed line look valid.
 */
export function lineMark(line: Readonly<Record<string, unknown>>, redacted: boolean): LineMark {
  if (!isMarked(line)) return { stated: null, problem: null };
  if (!redacted)
    return {
      stated: null,
      problem: (line) =>
        say`line ${line} is marked as redacted, but this ledger is not a redacted copy`,
    };
  const stated = readRedactionMark(line)?.line ?? "";
  return /^[0-9a-f]{64}$/.test(stated)
    ? { stated, problem: null }
    : { stated: null, problem: (line) => say`line ${line} has an invalid redaction mark` };
}

export interface FollowedChain<T> {
  readonly lines: readonly { readonly value: T; readonly digest: string }[];
  readonly head: string;
  readonly nextSeq: number;
  readonly problems: readonly Message[];
  readonly redactedLines: number;
}

/** Whether a ledger was merged from several, in which case its lines wrap the source lines. */
export function isMerged(text: string): boolean {
  const first = parseJson(text.split("\n", 1)[0] ?? "");
  return (
    isObject(first) && typeof first["source"] === "string" && typeof first["line"] === "string"
  );
}

/** Verifies a chain line by line. Line numbers in problems start at 1, as in editors. */
export function followChain<T>(
  texts: readonly string[],
  parse: (text: string) => ChainLink<T> | undefined,
): FollowedChain<T> {
  const lines: { value: T; digest: string }[] = [];
  const problems: Message[] = [];
  let head = CHAIN_START;
  let seq = 0;
  let unreadable = false;
  let redactedLines = 0;
  for (const [index, text] of texts.entries()) {
    const line = index + 1;
    const linked = parse(text);
    const digest = linked?.mark.stated ?? sha256(text);
    if (linked === undefined) {
      problems.push(say`line ${line} is not a ledger entry`);
      unreadable = true;
    } else {
      const broken = findChainBreak(line, linked, { seq, head, first: index === 0, unreadable });
      if (linked.mark.problem !== null) problems.push(linked.mark.problem(line));
      if (broken !== null) problems.push(broken);
      if (linked.mark.stated !== null) redactedLines += 1;
      lines.push({ value: linked.value, digest });
      unreadable = false;
    }
    seq = (linked?.seq ?? seq) + 1;
    head = digest;
  }
  return { lines, head, nextSeq: seq, problems, redactedLines };
}

interface Expected {
  readonly seq: number;
  readonly head: string;
  readonly first: boolean;
  /** The previous line was unreadable and has already been reported. */
  readonly unreadable: boolean;
}

function findChainBreak(
  line: number,
  { seq, prev }: ChainLink<unknown>,
  expected: Expected,
): Message | null {
  if (seq === expected.seq + 1) return say`entry ${expected.seq} is missing before line ${line}`;
  if (seq > expected.seq)
    return say`entries ${expected.seq} to ${seq - 1} are missing before line ${line}`;
  if (seq < expected.seq)
    return say`line ${line} was moved or inserted: it contains entry ${seq} instead of entry ${expected.seq}`;
  if (prev === expected.head || expected.unreadable) return null;
  return expected.first
    ? say`earlier lines are missing: line ${line} is not the first entry of a hash chain`
    : say`the hash chain breaks at line ${line}: this line or the previous one was edited or replaced`;
}

/** Reads a ledger's text. Set `redacted` for a redacted copy. */
export function readChain(text: string, redacted = false): Chain {
  const end = text.lastIndexOf("\n") + 1;
  const texts = end === 0 ? [] : text.slice(0, end - 1).split("\n");
  const torn = text.slice(end);
  const followed = followChain(texts, (line) => {
    const value = parseJson(line);
    const entry = ledgerEntry(value);
    if (entry === undefined || !isObject(value)) return undefined;
    return { seq: entry.seq, prev: entry.prev, value: entry, mark: lineMark(value, redacted) };
  });
  const lines = followed.lines.map(({ value, digest }) => ({ entry: value, digest }));
  const half: readonly Message[] = torn === "" ? [] : [say`line ${texts.length + 1} is cut off`];
  const problems = [...followed.problems, ...half, ...pairProblems(lines)];
  return {
    lines,
    head: followed.head,
    nextSeq: followed.nextSeq,
    problems,
    torn,
    redactedLines: followed.redactedLines,
  };
}

/**
 * Checks that each attempt is opened once and closed afterwards. A later `recover` may close it
 * again.
 */
function pairProblems(lines: readonly ReadLine[]): readonly Message[] {
  const opened = new Map<string, LedgerEntry>();
  const problems: Message[] = [];
  for (const { entry } of lines) {
    const { run } = entry;
    const before = opened.get(run);
    if (entry.event === "opened") {
      if (before !== undefined)
        problems.push(
          say`entries ${before.seq} and ${entry.seq} both record the start of run ${run}`,
        );
      opened.set(run, entry);
    } else if (before === undefined) {
      problems.push(
        say`a line is missing: entry ${entry.seq} records the end of run ${run}, but no entry records its start`,
      );
    } else if (before.playbook !== entry.playbook || before.target !== entry.target) {
      problems.push(
        say`the start entry and the end entry of run ${run} disagree about its playbook or target`,
      );
    }
  }
  return problems;
}

const OUTCOMES: ReadonlySet<unknown> = new Set<Outcome>([
  "passed",
  "failed",
  "inconclusive",
  "refused",
  "aborted",
  "error",
]);

function ledgerEntry(value: unknown): LedgerEntry | undefined {
  if (!isObject(value)) return undefined;
  const {
    seq,
    ts,
    event,
    run,
    playbook,
    target,
    operator,
    outcome,
    exitCode,
    detail,
    journalHead,
    prev,
  } = value;
  const texts = [ts, run, playbook, target, value["subject"] ?? "", operator, prev].every(
    (each) => typeof each === "string",
  );
  const maybe = [detail, journalHead].every((each) => each === null || typeof each === "string");
  const ending =
    (outcome === null || OUTCOMES.has(outcome)) &&
    (exitCode === null || typeof exitCode === "number");
  if (
    !texts ||
    !Array.isArray(value["drills"] ?? []) ||
    !maybe ||
    !ending ||
    !Number.isSafeInteger(seq) ||
    (event !== "opened" && event !== "closed")
  )
    return undefined;
  return value as unknown as LedgerEntry;
}
