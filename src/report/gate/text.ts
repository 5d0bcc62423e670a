// The regression gate's result for a terminal.
import { reword } from "../../text/layout.ts";
import { type Language, messageText, say } from "../../text/say.ts";
import { wrapper } from "../columns.ts";
import { oneLine } from "../html/escape.ts";
import { textTable } from "../text-table.ts";
import type { Comparison } from "./comparison.ts";
import {
  COLUMNS,
  describeMethod,
  GATE_SIGN,
  GATE_TEXT,
  groupByDrill,
  headline,
  listNotes,
  listWarnings,
  tableCells,
} from "./words.ts";

export function renderComparisonText(
  comparison: Comparison,
  width: number,
  language: Language,
): string {
  const wrap = wrapper(width, language);
  const { verdict } = comparison;
  const word = reword(GATE_TEXT[verdict], (words) => words.toUpperCase());
  const parts = [
    [
      ...wrap(say`${GATE_SIGN[verdict]} Compared with the baseline: ${word}`, ""),
      ...wrap(headline(comparison), "  "),
      ...listWarnings(comparison).flatMap((warning) => wrap(warning, "  ", "! ")),
    ],
    tableLines(comparison, language),
    listNotes(comparison).flatMap((note) => wrap(note, "  ", "- ")),
    describeMethod(comparison).flatMap((line) => wrap(line, "  ")),
  ];
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join("\n")}\n`)
    .join("\n");
}

/** A drill's name has a line of its own, so that a long one doesn't widen the table. */
function tableLines(comparison: Comparison, language: Language): readonly string[] {
  const drills = groupByDrill(comparison);
  if (drills.length === 0) return [];
  const rows = drills.flatMap(([, objectives]) => objectives.map(tableCells));
  const lines = messageText(textTable([COLUMNS, ...rows]), language)
    .split("\n")
    .map((line) => `    ${line}`);
  return [
    ...lines.splice(0, 1),
    ...drills.flatMap(([drill, { length }]) => [`  ${oneLine(drill)}`, ...lines.splice(0, length)]),
  ];
}
