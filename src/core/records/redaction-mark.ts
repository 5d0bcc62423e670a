// The "redacted" field of an altered line in a chained file (a journal or the ledger). See
// docs/verify.md for the design.
import { isObject } from "../../util/json.ts";

export interface RedactionMark {
  /** SHA-256 of the original line's bytes, which the next line's `prev` refers to. */
  readonly line: string;
  /** Number of values that were replaced or removed. */
  readonly values: number;
}

/** The mark of a redacted line; null if the line is unaltered or the mark is invalid. */
export function readRedactionMark(line: Readonly<Record<string, unknown>>): RedactionMark | null {
  const mark = line["redacted"];
  if (!isObject(mark) || typeof mark["line"] !== "string" || typeof mark["values"] !== "number")
    return null;
  return { line: mark["line"], values: mark["values"] };
}

/** Whether a line claims to be redacted, validly or not. */
export function isMarked(line: Readonly<Record<string, unknown>>): boolean {
  return "redacted" in line;
}
