// Terminal output for a comparison of two runs or two quarters.

import { formatInstant, NO_VALUE } from "../../../../report/format.ts";
import { oneLine } from "../../../../report/html/escape.ts";
import { valueText } from "../../../../report/run/objective-value.ts";
import { OUTCOME_TEXT } from "../../../../report/terms.ts";
import { textTable } from "../../../../report/text-table.ts";
import { concat, joinWith, lookUpWord, printLines } from "../../../../text/layout.ts";
import { listNames } from "../../../../text/lists.ts";
import {
  counted,
  ENGLISH,
  type Language,
  messageText,
  say,
  type Text,
} from "../../../../text/say.ts";
import { diffRows, diffTitle } from "../../../runbooks/report/stage-rows.ts";
import type { RunDiff } from "./diff.ts";
import type { QuarterDiff, QuarterObjective, QuarterSide } from "./diff-quarters.ts";
import { subjectName } from "./subjects.ts";

const KIND_TEXT = {
  playbook: say`playbook`,
  parameter: say`parameter`,
  plan: say`plan`,
  probe: say`probe`,
  version: say`version`,
  constant: say`constant`,
  tool: say`tool`,
  rule: say`rule`,
};

const SIGN: Readonly<Record<string, string>> = { worse: "✗", better: "✓", within: "=" };

/** Several lines, each ending in a newline. */
export function renderRunDiff(diff: RunDiff, language: Language = ENGLISH): string {
  const { a, b, notComparable, objectives, differences } = diff;
  const runs = [a, b].map(({ run, startedAt, outcome, environment }, index) => [
    index === 0 ? say`first` : say`second`,
    run,
    formatInstant(startedAt),
    lookUpWord(OUTCOME_TEXT, outcome),
    environment,
  ]);
  const blocks = [
    textTable(runs),
    ...(diff.outcomeChanged
      ? [
          concat`${say`The outcome changed from "${lookUpWord(OUTCOME_TEXT, a.outcome)}" to "${lookUpWord(OUTCOME_TEXT, b.outcome)}".`}\n`,
        ]
      : []),
    ...notComparable.map((why) => concat`${say`Not comparable: ${line(why)}.`}\n`),
    objectives.length === 0 ? "" : concat`\n${say`Objectives`}\n`,
    textTable(
      objectives.map(({ id, change, word, a: left, b: right }) => [
        `  ${SIGN[change] ?? "–"} ${id}`,
        left?.measured ?? NO_VALUE,
        right?.measured ?? NO_VALUE,
        word,
      ]),
    ),
    ...(diff.runbooks ?? []).map(
      (each) =>
        concat`\n${line(diffTitle(each))}\n${textTable(diffRows(each).map(([label, ...values]) => [concat`  ${label}`, ...values]))}`,
    ),
    concat`\n${differences.length === 0 ? say`The two runs recorded no other differences.` : say`What else differs`}\n`,
    textTable(
      differences.map(({ what, name, a: left, b: right }) => [
        concat`  ${KIND_TEXT[what]}`,
        name,
        left ?? NO_VALUE,
        right ?? NO_VALUE,
      ]),
    ),
    concat`\n${say`Each run is a single measurement, so even a difference larger than the measurement resolution may be due to chance.`}\n`,
  ];
  return messageText(joinWith(blocks, ""), language);
}

function line(text: Text): Text {
  return oneLine(text, 300);
}

/** Several lines, each ending in a newline. */
export function renderQuarterDiff(
  { a, b, playbooks }: QuarterDiff,
  language: Language = ENGLISH,
): string {
  if (playbooks.length === 0)
    return printLines([say`No drill was attempted in ${a} or ${b}.`], language);
  const blocks = playbooks.map(({ a: left, b: right, objectives, differences, ...key }) =>
    joinWith(
      [
        concat`${line(subjectName(key))}\n`,
        textTable([
          [`  ${a}`, countsText(left)],
          [`  ${b}`, countsText(right)],
        ]),
        textTable(objectives.map(quarterRow)),
        textTable(
          differences.map(({ what, name, a: one, b: other }) => [
            concat`  ${lookUpWord(KIND_TEXT, what)}`,
            name,
            one.join(" | ") || NO_VALUE,
            other.join(" | ") || NO_VALUE,
          ]),
        ),
      ],
      "",
    ),
  );
  return messageText(joinWith(blocks, "\n"), language);
}

function countsText(counts: Readonly<Record<string, number>>): Text {
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  const each = Object.entries(counts).map(
    ([outcome, count]) =>
      say`${count} ${outcome === "unclosed" ? say`not closed` : lookUpWord(OUTCOME_TEXT, outcome)}{@runs}`,
  );
  return total === 0 ? say`no attempt` : say`${counted(total, "attempt")}: ${listNames(each)}`;
}

function quarterRow(objective: QuarterObjective): readonly Text[] {
  const { id, kind, environment, change, word, a, b } = objective;
  const sides = [a, b].map((side) => sideText(kind, side));
  return [`  ${SIGN[change] ?? "–"} ${id}`, environment, ...sides, word];
}

/** Lists a few values, or gives the range of many. Never an average. */
function sideText(kind: QuarterObjective["kind"], { values, missed }: QuarterSide): Text {
  if (values.length === 0) return NO_VALUE;
  const show = (value: number): Text => valueText(kind, value);
  const shown =
    values.length < 5
      ? listNames(values.map(show))
      : say`${show(Math.min(...values))} to ${show(Math.max(...values))} (${values.length} runs)`;
  return missed === 0 ? shown : say`${shown}; ${missed} missed`;
}
