// The regression gate's result for GitHub Actions: a step summary and annotations.
import { concat, joinWith, printLines } from "../../text/layout.ts";
import { counted, type Language, messageText, say, type Text } from "../../text/say.ts";
import { clip, escapeMarkdown } from "../html/escape.ts";
import { command } from "../run/github.ts";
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

/** These keep the summary far below GitHub's limit. The most important rows come first. */
const MAX_ROWS = 100;
const MAX_NOTES = 20;

export function renderComparisonMarkdown(comparison: Comparison, language: Language): string {
  const { verdict } = comparison;
  const text = (words: Text): Text => escapeMarkdown(clip(words, 600));
  const row = (cells: readonly Text[]): Text =>
    concat`| ${joinWith(
      cells.map((cell) => escapeMarkdown(clip(cell, 120))),
      " | ",
    )} |`;
  const bullets = (items: readonly Text[]): readonly Text[] =>
    items.slice(0, MAX_NOTES).map((item) => concat`- ${text(item)}`);
  const rows = groupByDrill(comparison).flatMap(([drill, objectives]) =>
    objectives.map((objective) => row([drill, ...tableCells(objective)])),
  );
  const head = [row([say`Drill`, ...COLUMNS]), "| --- | --- | ---: | ---: | ---: | --- |"];
  const parts: readonly (readonly Text[])[] = [
    [concat`### ${say`${GATE_SIGN[verdict]} Compared with the baseline: ${GATE_TEXT[verdict]}`}`],
    [concat`**${text(headline(comparison))}**`],
    bullets(listWarnings(comparison)),
    rows.length === 0 ? [] : [...head, ...rows.slice(0, MAX_ROWS)],
    rows.length > MAX_ROWS ? [say`${counted(rows.length - MAX_ROWS, "more row")} not shown.`] : [],
    bullets(listNotes(comparison)),
    describeMethod(comparison).map(text),
  ];
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => printLines(lines, language))
    .join("\n");
}

/** At most one error and one warning, because GitHub shows only ten of each for a step. */
export function comparisonAnnotations(comparison: Comparison): readonly string[] {
  const { verdict } = comparison;
  const isBlind = verdict === "not-compared" || verdict === "too-few-runs";
  const warnings = [...(isBlind ? [headline(comparison)] : []), ...listWarnings(comparison)];
  return [
    ...(verdict === "worse"
      ? [command("error", "Worse than the baseline", messageText(headline(comparison)))]
      : []),
    ...(warnings.length > 0
      ? [command("warning", "Not everything was compared", messageText(joinWith(warnings, " ")))]
      : []),
  ];
}
