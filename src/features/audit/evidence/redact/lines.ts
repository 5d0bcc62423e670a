// Redacts a hash-chained file (a journal or the ledger). Unaffected lines are kept verbatim. A
// changed line is marked with the original's digest, so the chain can still be verified. See
// docs/verify.md for the design and its limits.
import type { RedactionMark } from "../../../../core/records/redaction-mark.ts";
import { CHAIN_START } from "../../../../journal/journal.ts";
import { sha256 } from "../../../../util/digest.ts";
import { isObject, ownField, parseJson } from "../../../../util/json.ts";
import { type Filter, filterLine, PLAIN_FILTER } from "./filter.ts";
import { type Fields, journalFields, LEDGER_FIELDS } from "./may-leave.ts";

export interface RedactedLines {
  readonly text: string;
  /** Digests of the original lines, in order. */
  readonly digests: readonly string[];
  readonly lines: number;
  readonly redactedLines: number;
  readonly values: number;
}

export interface LineRedaction extends Pick<Filter, "tokenOf" | "dropLostExamples"> {
  readonly replace: (text: string, tokenFor: (value: string) => string) => string;
  /** A ledger line's digest, or its start, as the copy may state it. */
  readonly ledgerDigest: (digest: string) => string;
}

type Line = Readonly<Record<string, unknown>>;

/** Redacts a journal with an intact hash chain. Throws if a line is not a JSON object. */
export function redactJournal(text: string, redaction: LineRedaction): RedactedLines {
  const lines = text.split("\n").filter((line) => line !== "");
  const shownNames = new Set<string>();
  const collector: Filter = { ...PLAIN_FILTER, onName: (name) => void shownNames.add(name) };
  for (const line of lines.map(parseLine)) filterLine(line, journalFields(line["type"]), collector);
  const digests = lines.map((line) => sha256(line));
  const copies = lines.map((original) => {
    const line = parseLine(original);
    const { copy, values } = copyLine(line, journalFields(line["type"]), redaction, shownNames);
    const { data } = copy;
    if (isObject(data) && typeof data["ledgerHead"] === "string")
      copy["data"] = { ...data, ledgerHead: redaction.ledgerDigest(data["ledgerHead"]) };
    return { values, text: markChanged(original, copy, { line: sha256(original), values }) };
  });
  return {
    text: copies.map((copy) => `${copy.text}\n`).join(""),
    digests,
    lines: lines.length,
    redactedLines: copies.filter((copy, index) => copy.text !== lines[index]).length,
    values: copies.reduce((sum, { values }) => sum + values, 0),
  };
}

/** Redacts one line of a ledger. Throws if it is not a JSON object. */
export function redactLedgerLine(original: string, redaction: LineRedaction): string {
  const { ledgerDigest } = redaction;
  const line = parseLine(original);
  const { seq, source, line: inner, prev } = line;
  // A merged ledger's line wraps a source line, which needs its own redaction mark to keep the
  // source's chain verifiable.
  const { copy, values } =
    typeof source === "string" && typeof inner === "string"
      ? {
          copy: {
            seq,
            source: ledgerDigest(source),
            line: isObject(parseJson(inner)) ? redactLedgerLine(inner, redaction) : "",
          },
          values: 1,
        }
      : copyLine(line, LEDGER_FIELDS, redaction, new Set());
  const mark = { line: ledgerDigest(sha256(original)), values };
  return markChanged(original, { ...copy, prev: ledgerDigest(String(prev)) }, mark);
}

/**
 * Returns what a copy may state as the digest of a ledger's line. The digest of a line without a
 * salt would confirm a guess of its names, so a stand-in takes its place throughout the pack.
 */
export function ledgerDigests(
  ledger: string,
  standIn: (digest: string) => string,
): LineRedaction["ledgerDigest"] {
  const safe = new Set([CHAIN_START]);
  for (const line of ledger.split("\n")) {
    const wrapped = ownField(parseJson(line), "line");
    const entry = typeof wrapped === "string" ? wrapped : line;
    if (typeof ownField(parseJson(entry), "salt") !== "string") continue;
    // A merged ledger names each source by the start of a digest.
    safe.add(sha256(line)).add(sha256(entry)).add(sha256(entry).slice(0, 12));
  }
  return (digest) => (safe.has(digest) ? digest : standIn(digest).slice(0, digest.length));
}

function parseLine(line: string): Line {
  const value = parseJson(line);
  if (!isObject(value)) throw new Error("a line in a hash-chained file is not a JSON object");
  return value;
}

export function copyLine(
  line: Line,
  fields: Fields,
  { replace, tokenOf, dropLostExamples }: LineRedaction,
  shownNames: ReadonlySet<string>,
): { readonly copy: Record<string, unknown>; readonly values: number } {
  let values = 0;
  const count = (): void => void (values += 1);
  const tokenFor = (found: string): string => {
    count();
    return tokenOf(found);
  };
  const copy = filterLine(line, fields, {
    replace: (text) => replace(text, tokenFor),
    tokenOf: tokenFor,
    onLeftOut: count,
    shownNames,
    dropLostExamples,
  });
  return { copy, values };
}

function markChanged(original: string, copy: Line, redacted: RedactionMark): string {
  if (JSON.stringify(copy) === original && redacted.line === sha256(original)) return original;
  // Drop the line's salt: with it, a recipient could guess the original from its digest.
  const { salt: _salt, ...rest } = copy;
  return JSON.stringify({ ...rest, redacted });
}
