// Terminal output of a ledger check.

import { concat, printLines } from "../../text/layout.ts";
import { counted, ENGLISH, type Language, messageText, say, type Text } from "../../text/say.ts";
import { oneLine } from "../html/escape.ts";

export interface LedgerChecked {
  readonly schema: "firedrill.dev/ledger-check/v1";
  readonly ok: boolean;
  /** Converted line endings are its only problem. */
  readonly unreadable?: true;
  readonly lines: number;
  readonly attempts: number;
  /** Number of run folders it was checked against. */
  readonly runs: number;
  /** Digest of the last line. */
  readonly head: string;
  /** Integrity problems, in order. */
  readonly problems: readonly Text[];
  /** Attempts opened and not closed. */
  readonly open: readonly string[];
  readonly notChecked: readonly Text[];
}

/** Several lines, each ending in a newline. */
export function renderLedgerCheck(
  file: string,
  checked: LedgerChecked,
  language: Language = ENGLISH,
): string {
  const { ok, lines, attempts, runs, head, problems, open, notChecked } = checked;
  if (checked.unreadable === true)
    return printLines(
      problems.map((problem) => say`could not check: ${problem}`),
      language,
    );
  const scope = say`${counted(lines, "line")}, ${counted(attempts, "attempt")}, checked against ${counted(runs, "run folder")}`;
  const out = [
    ok ? say`✓ Verified: ${file}: ${scope}` : say`✗ Not verified: ${file}: ${scope}`,
    ...problems.map((problem) => concat`  ✗ ${problem}`),
    ...open.map(
      (run) =>
        concat`  – ${say`run ${run} has no recorded end (it is still running, or its runner died; check with firedrill status)`}`,
    ),
    concat`  ${say`head ${head}`}`,
    ...notChecked.map((what) => concat`  ${say`not checked: ${what}`}`),
  ];
  return out
    .map((line) => messageText(line, language))
    .map((line) => `${leadingIndent(line)}${oneLine(line)}\n`)
    .join("");
}

function leadingIndent(line: string): string {
  return line.startsWith("  ") ? "  " : "";
}
