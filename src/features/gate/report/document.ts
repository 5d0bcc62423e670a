// The regression gate's result. It is not part of a run's report, which must follow from that run's
// journal alone.

import type { Verdict } from "../../../core/outcome.ts";
import { rankFindings } from "../../../core/records/finding.ts";
import { documentHtml } from "../../../report/document/html.ts";
import {
  badge,
  code,
  figure,
  paragraph,
  plainTable,
  type ReportDocument,
  type Section,
  section,
  unfold,
} from "../../../report/document/model.ts";
import { markup } from "../../../report/html/markup.ts";
import { layOutOpening, type Opening } from "../../../report/opening/opening.ts";
import { reword } from "../../../text/layout.ts";
import { type Language, say } from "../../../text/say.ts";
import type { ComparedObjective, Comparison, GateVerdict } from "./comparison.ts";
import { PLOT_STYLE, pointsPlot } from "./plot.ts";
import {
  COLUMNS,
  describeMethod,
  figureCells,
  GATE_SIGN,
  GATE_TEXT,
  groupByDrill,
  headline,
  listNotes,
  listWarnings,
  readingText,
} from "./words.ts";

const TONE: Readonly<Record<GateVerdict, Verdict>> = {
  worse: "missed",
  "not-compared": "inconclusive",
  "too-few-runs": "inconclusive",
  better: "met",
  "no-change": "met",
};

const STYLE = `${PLOT_STYLE}.plots{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(18rem,100%),1fr));gap:0 2rem}.plots figcaption{color:var(--ink)}main>section{margin-top:1.6rem}`;

export function comparisonDocument(comparison: Comparison, language: Language): ReportDocument {
  const method = [
    ...describeMethod(comparison),
    ...listWarnings(comparison),
    ...listNotes(comparison),
  ];
  return {
    title: say`Compared with the baseline`,
    labels: [],
    opening: layOutOpening(openComparison(comparison), language),
    sections: [
      section("method", say`How the runs were compared`, method.map(paragraph)),
      ...groupByDrill(comparison).map(([drill, objectives], index) =>
        drillSection(`drill-${index + 1}`, drill, objectives),
      ),
    ],
    style: STYLE,
  };
}

export function renderComparisonHtml(comparison: Comparison, language: Language): string {
  return documentHtml(comparisonDocument(comparison, language), language);
}

function openComparison(comparison: Comparison): Opening {
  const { verdict, drills, objectives } = comparison;
  const word = GATE_TEXT[verdict];
  const ranked = rankFindings(
    objectives.map((compared) => ({
      kind: "limit" as const,
      verdict: TONE[compared.verdict],
      compared,
    })),
  );
  const warnings = listWarnings(comparison);
  const advice = {
    missed: say`Find the change that made it worse. The comparison's page shows every run.`,
    inconclusive: warnings.at(-1) ?? say`Give the playbook an objective.`,
    met: say`Nothing to fix. Keep the report as evidence.`,
  }[TONE[verdict]];
  return {
    tone: TONE[verdict],
    sign: GATE_SIGN[verdict],
    word,
    line: say`${say`Compared with the baseline`}: ${reword(word, (words) => words.toUpperCase())}`,
    sentence: headline(comparison),
    columns: COLUMNS,
    rows: ranked.map(({ compared }) => [
      drills.length > 1 ? `${compared.drill} ${compared.objective}` : compared.objective,
      ...figureCells(compared),
      badge(TONE[compared.verdict], GATE_TEXT[compared.verdict], GATE_SIGN[compared.verdict]),
    ]),
    notes: [...warnings.filter((each) => each !== advice), ...listNotes(comparison)],
    next: { text: advice, commands: [] },
  };
}

function drillSection(
  id: string,
  drill: string,
  objectives: readonly ComparedObjective[],
): Section {
  const legend = say`In the charts, each dot is a run and the bar is the median. Further right is worse. Hollow dots were left out.`;
  const rows = (["runs", "baseline"] as const).flatMap((side) =>
    (objectives[0]?.[side] ?? []).map(({ run }, index) => [
      code(run),
      side === "runs" ? say`Now{@runs}` : say`Baseline{@runs}`,
      ...objectives.map((each) => readingText(each.kind, each[side][index]?.value ?? "unmeasured")),
    ]),
  );
  return section(id, drill, [
    figure(
      markup`<div class="plots">${objectives.map((each, index) => pointsPlot(each, `${id}-${index + 1}`))}</div><p class="when">${legend}</p>\n`,
    ),
    unfold(
      say`Every run`,
      plainTable(
        say`Every run`,
        [say`Run`, say`Side`, ...objectives.map(({ objective }) => objective)],
        rows,
      ),
    ),
  ]);
}
