// Merges the ledgers of several runners into one file. Each line of the merged hash chain wraps one
// source line verbatim, so the source chains can still be verified. The output does not depend on
// the order of the sources.

import { createError } from "../../core/errors.ts";
import { CHAIN_START } from "../../journal/journal.ts";
import {
  type Chain,
  type ChainLink,
  followChain,
  isMerged,
  lineMark,
  type ReadLine,
  readChain,
} from "../../journal/ledger-chain.ts";
import { type Message, say } from "../../text/say.ts";
import { compareText } from "../../util/compare.ts";
import { sha256 } from "../../util/digest.ts";
import { isObject, parseJson } from "../../util/json.ts";

interface MergedLine {
  readonly seq: number;
  /**
   * ID of the source ledger: the first 12 hex digits of its first line's digest, which never
   * changes.
   */
  readonly source: string;
  /** The source's line without its newline. */
  readonly line: string;
  readonly prev: string;
}

export interface LedgerText {
  /** Name in messages. */
  readonly name: string;
  readonly text: string;
}

export interface MergedLedger {
  readonly text: string;
  readonly sources: number;
  readonly lines: number;
  /** Problems in the sources' chains. */
  readonly problems: readonly Message[];
}

/** Reads a merged ledger, or a redacted copy of one: its own chain, and that of each source. */
export function readMerged(
  text: string,
  redacted = false,
): Pick<Chain, "lines" | "head" | "problems" | "redactedLines"> {
  const { merged, problems, head, redactedLines } = unwrap(text, redacted);
  const bySource = Map.groupBy(merged, ({ source }) => source);
  const chains = [...bySource].map(([source, merged]) =>
    readSourceChain(
      source,
      merged.map(({ line }) => line),
      redacted,
    ),
  );
  const known = new Map(
    chains
      .flatMap(({ lines }) => lines)
      .map((each): readonly [string, ReadLine] => [each.digest, each]),
  );
  // Keep the merged file's chronological order.
  const lines = merged.flatMap(
    ({ line }) => known.get(statedDigest(line, redacted) ?? sha256(line)) ?? [],
  );
  return {
    lines,
    head,
    problems: [
      ...problems,
      ...chains.flatMap((chain) => chain.problems),
      ...findDuplicateRuns(chains),
    ],
    redactedLines,
  };
}

function statedDigest(line: string, redacted: boolean): string | null {
  const value = parseJson(line);
  return isObject(value) ? lineMark(value, redacted).stated : null;
}

/**
 * A run ID has the start second and 24 random bits, so a duplicate across runners is not a
 * coincidence.
 */
function findDuplicateRuns(chains: readonly Chain[]): readonly Message[] {
  const owner = new Map<string, number>();
  const found = new Set<string>();
  for (const [index, { lines }] of chains.entries()) {
    for (const { entry } of lines) {
      if ((owner.get(entry.run) ?? index) !== index) found.add(entry.run);
      owner.set(entry.run, index);
    }
  }
  return [...found].map((run) => say`run ${run} is in more than one source ledger`);
}

/**
 * Merges ledgers, including already merged ones. The longest copy of a source wins; the others must
 * be prefixes of it, or this throws JOURNAL_DAMAGED. Damage within a source is kept and reported,
 * because dropping it would hide it.
 */
export function mergeLedgers(inputs: readonly LedgerText[]): MergedLedger {
  const problems: Message[] = [];
  const sources = new Map<string, readonly string[]>();
  for (const input of inputs) {
    for (const [source, lines] of splitSources(input, problems)) {
      const known = sources.get(source) ?? [];
      const [short, long] = known.length < lines.length ? [known, lines] : [lines, known];
      const at = short.findIndex((line, index) => line !== long[index]);
      if (at >= 0) {
        throw createError(
          "JOURNAL_DAMAGED",
          say`"${input.name}": two copies of source ledger ${source} differ at line ${at + 1}`,
          say`find out which copy was changed, and merge without it`,
        );
      }
      sources.set(source, long);
    }
  }
  for (const [source, lines] of sources)
    problems.push(...readSourceChain(source, lines, false).problems);
  let head = CHAIN_START;
  const out = sortByTime(sources).map(({ source, line }, seq) => {
    const text = JSON.stringify({ seq, source, line, prev: head } satisfies MergedLine);
    head = sha256(text);
    return `${text}\n`;
  });
  return { text: out.join(""), sources: sources.size, lines: out.length, problems };
}

function splitSources(
  input: LedgerText,
  problems: Message[],
): readonly (readonly [source: string, lines: readonly string[]])[] {
  if (isMerged(input.text)) {
    const { merged, problems: found } = unwrap(input.text);
    problems.push(...found.map((what): Message => say`${input.name}: ${what}`));
    return [...Map.groupBy(merged, ({ source }) => source)].map(([source, lines]) => [
      source,
      lines.map(({ line }) => line),
    ]);
  }
  const end = input.text.lastIndexOf("\n");
  if (end + 1 < input.text.length)
    problems.push(
      say`${input.name}: ${say`the ledger's last line is incomplete and was left out of the merge`}`,
    );
  const lines = end < 0 ? [] : input.text.slice(0, end).split("\n");
  if (readChain(input.text).lines.length === 0 && lines.length > 0) {
    throw createError(
      "JOURNAL_DAMAGED",
      say`"${input.name}" is not a ledger: it has no valid entries`,
      say`give the path of the ledger.jsonl file in a reports folder`,
    );
  }
  return lines.length === 0 ? [] : [[sha256(lines[0] ?? "").slice(0, 12), lines]];
}

/** Reads one source's chain and prefixes its problems with the source ID. */
function readSourceChain(source: string, lines: readonly string[], redacted: boolean): Chain {
  const chain = readChain(lines.map((line) => `${line}\n`).join(""), redacted);
  return { ...chain, problems: chain.problems.map((what) => say`source ${source}: ${what}`) };
}

function unwrap(
  text: string,
  redacted = false,
): {
  readonly merged: readonly MergedLine[];
  readonly problems: readonly Message[];
  readonly head: string;
  readonly redactedLines: number;
} {
  const end = text.lastIndexOf("\n");
  const followed = followChain(end < 0 ? [] : text.slice(0, end).split("\n"), (line) =>
    mergedLine(line, redacted),
  );
  const half: readonly Message[] = end + 1 < text.length ? [say`the last line is cut off`] : [];
  const { head, redactedLines } = followed;
  return {
    merged: followed.lines.map(({ value }) => value),
    problems: [...followed.problems, ...half],
    head,
    redactedLines,
  };
}

function mergedLine(text: string, redacted: boolean): ChainLink<MergedLine> | undefined {
  const value = parseJson(text);
  if (!isObject(value)) return undefined;
  const { seq, source, line, prev } = value;
  if (
    !Number.isSafeInteger(seq) ||
    typeof source !== "string" ||
    typeof line !== "string" ||
    typeof prev !== "string"
  )
    return undefined;
  return {
    seq: seq as number,
    prev,
    value: value as unknown as MergedLine,
    mark: lineMark(value, redacted),
  };
}

/** Sorts all lines by time. Lines of one source keep their order even if its clock went back. */
function sortByTime(
  sources: ReadonlyMap<string, readonly string[]>,
): readonly { readonly source: string; readonly line: string }[] {
  const all = [...sources].flatMap(([source, lines]) => {
    let latest = "";
    return lines.map((line, index) => {
      const value = parseJson(line);
      const ts = isObject(value) && typeof value["ts"] === "string" ? value["ts"] : "";
      if (ts > latest) latest = ts;
      return { source, line, at: latest, index };
    });
  });
  return all.sort(
    (a, b) => compareText(a.at, b.at) || compareText(a.source, b.source) || a.index - b.index,
  );
}
