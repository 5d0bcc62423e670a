// The trend for a terminal: each run with its own value. No averages, no line through them.

import { en } from "../text/en.ts";
import type { Messages } from "../text/messages.ts";
import { messageText } from "../text/say.ts";
import { wordOf } from "../text/word-of.ts";
import { groupBy } from "../util/group-by.ts";
import { oneLine } from "./escape.ts";
import { formatInstant, VERDICT_SIGN } from "./format.ts";
import { valueText } from "./objective-value.ts";
import { textTable } from "./text-table.ts";
import type { Trend, TrendPoint } from "./trend.ts";

/** One block for each objective of a playbook, oldest run first; each line ends in a newline. */
export function renderTrend({ points, problems }: Trend, text: Messages = en): string {
  const say = text.compare.trend;
  const groups = groupBy(points, ({ playbook, objective }) => JSON.stringify([playbook, objective]));
  const blocks = [...groups.values()].map((members) => {
    const [first] = members;
    const title = oneLine(say.title(first?.playbook ?? "", first?.objective ?? ""), 200);
    return `${title}\n${textTable(members.map((point) => rowOf(point, text)))}`;
  });
  const none = points.length === 0 ? [`${say.none}\n`] : [];
  const found = problems.map((problem) => `✗ ${oneLine(messageText(problem, text))}\n`).join("");
  return [...none, ...blocks, ...(found === "" ? [] : [found])].join("\n");
}

function rowOf(point: TrendPoint, text: Messages): readonly string[] {
  const { startedAt, verdict, measured, kind, limit, environment, outcome, changed } = point;
  const say = text.compare.trend;
  const sign = (VERDICT_SIGN as Readonly<Record<string, string>>)[verdict] ?? "–";
  const what = changed.map((name) => wordOf(text.index.history.changed, name)).join(text.fold.comma);
  return [
    `  ${formatInstant(startedAt)}`,
    `${sign} ${wordOf(text.terms.verdict, verdict)}`,
    measured,
    say.limit(valueText(kind, limit, text)),
    wordOf(text.terms.outcome, outcome),
    messageText(environment, text),
    what === "" ? "" : say.changed(what),
  ];
}
