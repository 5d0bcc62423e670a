// Compares a run with the previous one. Terminal only, because a stored report must follow from its
// own journal alone.

import { wrapper } from "../../../../report/columns.ts";
import { valueText } from "../../../../report/run/objective-value.ts";
import { OUTCOME_TEXT } from "../../../../report/terms.ts";
import { concat } from "../../../../text/layout.ts";
import { type Language, say, type Text } from "../../../../text/say.ts";
import { diffRunbooks } from "../../../runbooks/measure/compare.ts";
import { diffLines } from "../../../runbooks/report/stage-rows.ts";
import { changeWord, compareRanges, toRange } from "./compare-values.ts";
import type { ObjectiveSummary, RunSummary } from "./summary.ts";

export function renderSinceLastRun(
  { now, before }: Readonly<Record<"now" | "before", RunSummary>>,
  width: number,
  language: Language,
): string {
  const wrap = wrapper(width, language);
  const changes = now.objectives.flatMap((objective) => {
    const old = before.objectives.find(
      ({ id, definition }) => id === objective.id && definition === objective.definition,
    );
    return old === undefined ? [] : [describeChange(old, objective)];
  });
  const isSameDrill =
    before.playbook.sha256 === now.playbook.sha256 && before.parameters === now.parameters;
  const details = [
    ...changes,
    ...diffRunbooks(before.runbooks, now.runbooks).flatMap(diffLines),
    ...(isSameDrill ? [] : [say`The playbook or its parameters have changed since that run.`]),
    say`Details: firedrill report diff ${shortId(before)} ${shortId(now)}`,
  ];
  const head = say`Compared with the last run (${before.startedAt.slice(0, 10)}, ${OUTCOME_TEXT[before.outcome]})`;
  return `${[...wrap(head, ""), ...details.flatMap((line) => wrap(line, "  "))].join("\n")}\n`;
}

function describeChange(old: ObjectiveSummary, objective: ObjectiveSummary): Text {
  const { id, kind, value } = objective;
  if (value !== null && value === old.value)
    return say`${id}: ${formatFigure(objective)}, as before`;
  const change = changeWord(kind, compareRanges(kind, toRange(old), toRange(objective)));
  return say`${id}: ${formatFigure(objective)}, was ${formatFigure(old)} (${change})`;
}

/** An interruption that was never seen has only an upper bound. */
function formatFigure({ kind, value, low, high }: ObjectiveSummary): Text {
  return kind === "rto" && low === 0 && high !== null
    ? concat`≤ ${valueText(kind, high)}`
    : valueText(kind, value);
}

function shortId({ run }: RunSummary): string {
  return run.slice(run.lastIndexOf("-") + 1);
}
