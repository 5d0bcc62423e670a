// What a check of the ledger found, for a terminal.
import { en } from "../text/en.ts";
import type { Messages } from "../text/messages.ts";
import { messageText, type Text } from "../text/say.ts";
import { oneLine } from "./escape.ts";

export interface LedgerChecked {
  readonly schema: "firedrill.dev/ledger-check/v1";
  readonly ok: boolean;
  readonly lines: number;
  readonly attempts: number;
  /** Run folders that it was held against. */
  readonly runs: number;
  /** Digest of the last line. */
  readonly head: string;
  /** What does not hold, first thing first. */
  readonly problems: readonly Text[];
  /** Attempts opened and not closed. */
  readonly open: readonly string[];
  readonly notChecked: readonly Text[];
}

/** Several lines, each ending in a newline. */
export function renderLedgerCheck(file: string, checked: LedgerChecked, text: Messages = en): string {
  const { ok, lines, attempts, runs, head, problems, open, notChecked } = checked;
  const { ledger: say, notChecked: left } = text.evidence;
  const scope = say.scope(lines, attempts, runs);
  const out = [
    ok ? say.holds(file, scope) : say.doesNotHold(file, scope),
    ...problems.map((problem) => `  ✗ ${messageText(problem, text)}`),
    ...open.map((run) => `  – ${say.open(run)}`),
    `  ${say.head(head)}`,
    ...notChecked.map((what) => `  ${left(messageText(what, text))}`),
  ];
  return out.map((line) => `${indentOf(line)}${oneLine(line)}\n`).join("");
}

function indentOf(line: string): string {
  return line.startsWith("  ") ? "  " : "";
}
