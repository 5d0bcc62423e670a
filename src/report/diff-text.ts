// Two runs, or two quarters, for a terminal.
import { en } from "../text/en.ts";
import type { Messages } from "../text/messages.ts";
import { messageText } from "../text/say.ts";
import { wordOf } from "../text/word-of.ts";
import type { RunDiff } from "./diff.ts";
import type { QuarterDiff, QuarterObjective, QuarterSide } from "./diff-quarters.ts";
import { oneLine } from "./escape.ts";
import { formatInstant, NO_VALUE } from "./format.ts";
import { valueText } from "./objective-value.ts";
import { textTable } from "./text-table.ts";

const SIGN: Readonly<Record<string, string>> = { worse: "✗", better: "✓", within: "=" };

/** Several lines, each ending in a newline. */
export function renderRunDiff(diff: RunDiff, text: Messages = en): string {
  const { a, b, notComparable, objectives, differences } = diff;
  const say = text.compare;
  const runs = [a, b].map(({ run, startedAt, outcome, environment }, index) => [
    index === 0 ? say.first : say.second,
    run,
    formatInstant(startedAt),
    wordOf(text.terms.outcome, outcome),
    messageText(environment, text),
  ]);
  return [
    textTable(runs),
    ...(diff.outcomeChanged
      ? [`${say.outcomeChanged(wordOf(text.terms.outcome, a.outcome), wordOf(text.terms.outcome, b.outcome))}\n`]
      : []),
    ...notComparable.map((why) => `${say.notComparable(line(messageText(why, text)))}\n`),
    objectives.length === 0 ? "" : `\n${say.objectives}\n`,
    textTable(
      objectives.map(({ id, change, word, a: left, b: right }) => [
        `  ${SIGN[change] ?? "–"} ${id}`,
        left?.measured ?? NO_VALUE,
        right?.measured ?? NO_VALUE,
        messageText(word, text),
      ]),
    ),
    `\n${differences.length === 0 ? say.nothingElse : say.differs}\n`,
    textTable(differences.map(({ what, name, a: left, b: right }) => [`  ${say.kind[what]}`, name, left ?? NO_VALUE, right ?? NO_VALUE])),
    `\n${say.caveat}\n`,
  ].join("");
}

function line(text: string): string {
  return oneLine(text, 300);
}

/** Several lines, each ending in a newline. */
export function renderQuarterDiff({ a, b, playbooks }: QuarterDiff, text: Messages = en): string {
  if (playbooks.length === 0) return `${text.compare.noAttemptIn(a, b)}\n`;
  return playbooks
    .map(({ playbook, a: left, b: right, objectives, differences }) =>
      [
        `${line(playbook)}\n`,
        textTable([
          [`  ${a}`, countsText(left, text)],
          [`  ${b}`, countsText(right, text)],
        ]),
        textTable(objectives.map((objective) => quarterRow(objective, text))),
        textTable(
          differences.map(({ what, name, a: one, b: other }) => [
            `  ${wordOf(text.compare.kind, what)}`,
            name,
            one.join(" | ") || NO_VALUE,
            other.join(" | ") || NO_VALUE,
          ]),
        ),
      ].join(""),
    )
    .join("\n");
}

function countsText(counts: Readonly<Record<string, number>>, text: Messages): string {
  const say = text.compare;
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  const each = Object.entries(counts).map(([outcome, count]) =>
    say.outcomeCount(count, outcome === "unclosed" ? say.unclosed : wordOf(text.terms.outcome, outcome)),
  );
  return total === 0 ? say.noAttempt : say.attempts(total, each.join(text.fold.comma));
}

function quarterRow(objective: QuarterObjective, text: Messages): readonly string[] {
  const { id, kind, environment, change, word, a, b } = objective;
  const sides = [a, b].map((side) => sideText(kind, side, text));
  return [`  ${SIGN[change] ?? "–"} ${id}`, messageText(environment, text), ...sides, messageText(word, text)];
}

/** Few values are listed, many are given by their range: there are no averages. */
function sideText(kind: QuarterObjective["kind"], { values, missed }: QuarterSide, text: Messages): string {
  if (values.length === 0) return NO_VALUE;
  const show = (value: number): string => valueText(kind, value, text);
  const shown =
    values.length < 5
      ? values.map(show).join(text.fold.comma)
      : text.compare.range(show(Math.min(...values)), show(Math.max(...values)), values.length);
  return missed === 0 ? shown : text.compare.missed(shown, missed);
}
