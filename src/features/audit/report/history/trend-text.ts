// The trend as terminal text, with each run's own value and no averages or trend line.

import { formatInstant, VERDICT_SIGN } from "../../../../report/format.ts";
import { oneLine } from "../../../../report/html/escape.ts";
import { valueText } from "../../../../report/run/objective-value.ts";
import { CHANGED_TEXT, OUTCOME_TEXT, VERDICT_TEXT } from "../../../../report/terms.ts";
import { textTable } from "../../../../report/text-table.ts";
import { concat, joinWith, lookUpWord } from "../../../../text/layout.ts";
import { listNames } from "../../../../text/lists.ts";
import { ENGLISH, type Language, messageText, say, type Text } from "../../../../text/say.ts";
import { subjectName } from "./subjects.ts";
import type { Trend, TrendPoint } from "./trend.ts";

/** One block for each objective of a subject, oldest run first; each line ends in a newline. */
export function renderTrend({ points, problems }: Trend, language: Language = ENGLISH): string {
  const groups = Map.groupBy(points, ({ playbook, target, subject, objective }) =>
    JSON.stringify([playbook, target, subject, objective]),
  );
  const blocks = [...groups.values()].map((members) => {
    const [first] = members;
    const title = oneLine(
      say`${first === undefined ? "" : subjectName(first)}: ${first?.objective ?? ""}`,
      400,
    );
    return concat`${title}\n${textTable(members.map(trendRow))}`;
  });
  const none =
    points.length === 0 ? [concat`${say`No run in this folder has an objective.`}\n`] : [];
  const found = joinWith(
    problems.map((problem) => concat`✗ ${oneLine(problem)}\n`),
    "",
  );
  return messageText(
    joinWith([...none, ...blocks, ...(problems.length === 0 ? [] : [found])], "\n"),
    language,
  );
}

function trendRow(point: TrendPoint): readonly Text[] {
  const { startedAt, verdict, measured, kind, limit, environment, outcome, changed } = point;
  const sign = (VERDICT_SIGN as Readonly<Record<string, string>>)[verdict] ?? "–";
  const what = listNames(changed.map((name) => lookUpWord(CHANGED_TEXT, name)));
  return [
    `  ${formatInstant(startedAt)}`,
    concat`${sign} ${lookUpWord(VERDICT_TEXT, verdict)}`,
    measured,
    say`limit ${valueText(kind, limit)}`,
    lookUpWord(OUTCOME_TEXT, outcome),
    environment,
    what === "" ? "" : say`not comparable with the row above: ${what} changed`,
  ];
}
