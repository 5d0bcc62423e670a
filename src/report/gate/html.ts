// The regression gate's page. It is not part of a run's report, which must follow from that run's
// journal alone.
import { type Language, say } from "../../text/say.ts";
import { type Markup, markup } from "../html/markup.ts";
import { htmlPage } from "../html/page.ts";
import { code, list, paragraph, section, table, unfold } from "../html/parts.ts";
import type { ComparedObjective, Comparison, GateVerdict } from "./comparison.ts";
import type { Point } from "./judge.ts";
import { PLOT_STYLE, pointsPlot } from "./plot.ts";
import {
  COLUMNS,
  describeMethod,
  GATE_SIGN,
  GATE_TEXT,
  groupByDrill,
  headline,
  listNotes,
  listWarnings,
  readingText,
  tableCells,
} from "./words.ts";

const COLOUR: Readonly<Record<GateVerdict, string>> = {
  worse: "missed",
  "not-compared": "inconclusive",
  "too-few-runs": "inconclusive",
  better: "met",
  "no-change": "met",
};

const STYLE = `${PLOT_STYLE}.plots{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(18rem,100%),1fr));gap:0 2rem}.plots figcaption{color:var(--ink)}main>section{margin-top:1.6rem}`;

export function renderComparisonHtml(comparison: Comparison, language: Language): string {
  const { verdict } = comparison;
  const title = say`Comparison with the baseline`;
  const method = [
    ...describeMethod(comparison),
    say`In the charts, each dot is a run and the bar is the median. Further right is worse. Hollow dots were left out.`,
  ];
  const body = markup`<header>
<h1>${title}</h1>
<div class="verdict ${COLOUR[verdict]}"><span class="sign" aria-hidden="true">${GATE_SIGN[verdict]}</span><div><span class="word">${GATE_TEXT[verdict]}</span><span class="sentence">${headline(comparison)}</span>${list(listWarnings(comparison))}</div></div>
${list(listNotes(comparison))}</header>
<main id="main">
${groupByDrill(comparison).map(([drill, objectives], index) => drillSection(`drill-${index + 1}`, drill, objectives))}${section("method", say`How the runs were compared`, method.map(paragraph))}</main>
`;
  return htmlPage(title, body, language, STYLE);
}

function drillSection(id: string, drill: string, objectives: readonly ComparedObjective[]): Markup {
  const rows = objectives.map((objective) => {
    const cells = tableCells(objective);
    const badge = markup`<span class="badge ${COLOUR[objective.verdict]}">${cells.at(-1) ?? ""}</span>`;
    return [...cells.slice(0, -1), badge];
  });
  return section(id, drill, [
    table({
      caption: drill,
      captionHidden: true,
      columns: COLUMNS.map((title) => ({ title })),
      rows,
    }),
    markup`<div class="plots">${objectives.map((each, index) => pointsPlot(each, `${id}-${index + 1}`))}</div>\n`,
    unfold(say`Every run`, runsTable(objectives)),
  ]);
}

function runsTable(objectives: readonly ComparedObjective[]): Markup {
  const rows = (["runs", "baseline"] as const).flatMap((side) =>
    (objectives[0]?.[side] ?? []).map(({ run }: Point, index) => [
      code(run),
      side === "runs" ? say`Now{@runs}` : say`Baseline{@runs}`,
      ...objectives.map((each) => readingText(each.kind, each[side][index]?.value ?? "unmeasured")),
    ]),
  );
  return table({
    caption: say`Every run`,
    captionHidden: true,
    columns: [
      { title: say`Run` },
      { title: say`Side` },
      ...objectives.map(({ objective }) => ({ title: objective, numeric: true })),
    ],
    rows,
  });
}
