// What stands under "redacted" in a line of a chained file (a journal or the ledger) in which something was replaced. docs/evidence.md has the design.
import { isObject } from "../../util/json.ts";

export interface RedactionMark {
  /** SHA-256 of the original line's bytes: what the next line's `prev` names. */
  readonly line: string;
  /** How many pieces of text were replaced or removed. */
  readonly values: number;
}

/** The mark of a redacted line; null for a line that is whole, and for a mark that is none. */
export function markOf(line: Readonly<Record<string, unknown>>): RedactionMark | null {
  const mark = line["redacted"];
  if (!isObject(mark) || typeof mark["line"] !== "string" || typeof mark["values"] !== "number") return null;
  return { line: mark["line"], values: mark["values"] };
}

/** Whether a line says that it is redacted, rightly or not. */
export function isMarked(line: Readonly<Record<string, unknown>>): boolean {
  return "redacted" in line;
}
