// The "What happened" section: the chart, its legend and its text description.

import type { ProbeSummary, RunRecord, StepResult } from "../../../core/records/record.ts";
import { measuredText } from "../../../measure/fold/words.ts";
import type { Span } from "../../../measure/spans.ts";
import { formatCount } from "../../../text/count.ts";
import { joinWith, sentence } from "../../../text/layout.ts";
import { joinTexts } from "../../../text/lists.ts";
import { counted, oneOrMany, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import {
  type Block,
  figure,
  plainTable,
  type Section,
  section,
  unfold,
} from "../../document/model.ts";
import { formatMoment } from "../../format.ts";
import { type Markup, markup } from "../../html/markup.ts";
import { chartKey, shareCharts } from "../../svg/customers.ts";
import { paint, UNSAMPLED_FILL } from "../../svg/defs.ts";
import { describeLeaders } from "../../svg/leaders.ts";
import { drawnRows, endpointRows, rowsWhere } from "../../svg/rows.ts";
import { type NumberedMoment, timeline } from "../../svg/timeline.ts";
import { recoveryName } from "../../terms.ts";
import { faultBands, isUnconfirmed, runMoments, runPhases, runSpan } from "../phases.ts";

/** An outage shorter than this share of the run also gets a close-up. */
const CLOSE_UP_BELOW = 0.15;
/** More marks than this are thinned to faults, repairs and alarms; the table of steps has all. */
const MAX_MARKS = 20;

export function pictureSection(record: RunRecord): Section | null {
  const rows = drawnRows(record);
  if (rows.length === 0 && runMoments(record).length === 0) return null;
  const span = runSpan(record);
  const marks = numberMoments(record);
  const closeUp = closeUpSpan(record, span);
  // A lease that stayed with its holder would be a row of hatching; the description has it.
  const leaders = record.leaders.filter(
    ({ of, spans }) => of === "etcd" || spans.some(({ holder }) => holder !== spans[0]?.holder),
  );
  const each = endpointRows(record);
  const description = describeChart(record, marks);
  const chart = timeline({
    record,
    span,
    originMs: 0,
    id: "run-line",
    title: say`Timeline of the run`,
    description,
    marks,
    leaders,
    charts: shareCharts(record),
    rows,
  });
  return section("picture", say`What happened{@picture}`, [
    figure(
      markup`<figure>${chart}
${legend(record, leaders.length > 0)}${marksList(marks)}<figcaption>${caption(record, rows.length)}</figcaption></figure>
`,
      plainTable(
        say`Timeline`,
        [say`At`, say`What`],
        marks.map(({ atMs, text }) => [formatMoment(atMs), text]),
      ),
    ),
    each.rows.length > 0 && endpointsFigure(record, span, each),
    closeUp !== null && closeUpFigure(record, closeUp, marks),
  ]);
}

function endpointsFigure(
  record: RunRecord,
  span: Span,
  { rows, left }: ReturnType<typeof endpointRows>,
): Block {
  const description = joinWith(
    rows.map(({ words }) => words),
    " ",
  );
  const chart = timeline({
    record,
    span,
    originMs: 0,
    id: "endpoints",
    title: say`Each member and server`,
    description,
    marks: [],
    leaders: [],
    rows,
  });
  return unfold(
    left > 0
      ? say`Results by member and server (${formatCount(left)} more with fewer failures ${oneOrMany(left, "is", "are")} listed only in run.json)`
      : say`Each member and server`,
    figure(markup`<figure>${chart}</figure>`),
  );
}

function caption(record: RunRecord, rows: number): Text {
  const samples = record.probes.reduce(
    (sum, row) => sum + (row.endpoint === "any" ? 0 : row.shots),
    0,
  );
  const all =
    rows === record.probes.length
      ? say`Each row is one probe.`
      : say`Each summary row combines all members; every member also has its own row below.`;
  return say`Time since the start of the run. ${all} The chart covers ${counted(samples, "sample")} and shows every failure.`;
}

function closeUpFigure(
  record: RunRecord,
  closeUp: CloseUp,
  marks: readonly NumberedMoment[],
): Block {
  const { span } = closeUp;
  const here = (gap: ProbeSummary["gaps"][number]): boolean =>
    gap.toMs !== null && gap.toMs > span.fromMs && gap.toMs <= span.toMs;
  // Only rows whose gap ends here; the others would repeat the main chart.
  const ending = rowsWhere(record, (row) => row.gaps.some(here));
  const rows = ending.length > 0 ? ending : drawnRows(record);
  const title = say`Close-up of the ${formatDuration(closeUp.span.toMs - closeUp.span.fromMs)} around the fault`;
  const chart = timeline({
    record,
    span,
    originMs: closeUp.originMs,
    id: "close-up",
    title,
    description: closeUp.description,
    marks,
    leaders: [],
    rows,
  });
  return unfold(
    say`${title}: “${closeUp.step.name}”. Time since the fault.`,
    figure(markup`<figure>${chart}</figure>`),
  );
}

interface CloseUp {
  readonly span: Span;
  readonly originMs: number;
  readonly step: StepResult;
  readonly description: Text;
}

/**
 * The span around the fault with the longest outage, if that is too short to see in the main chart.
 */
function closeUpSpan(record: RunRecord, span: Span): CloseUp | null {
  const totalMs = span.toMs - span.fromMs;
  const outages = record.steps.flatMap((step) => {
    const restored = step.recoveries.find((recovery) => recovery.kind === "serviceRestored");
    if (step.faultAtMs === null || restored?.measured == null || restored.neverLost) return [];
    return [
      {
        step,
        faultAtMs: step.faultAtMs,
        measured: restored.measured,
        name: recoveryName(restored),
      },
    ];
  });
  const longest = outages.toSorted((a, b) => b.measured.valueMs - a.measured.valueMs)[0];
  if (
    longest === undefined ||
    longest.measured.valueMs <= 0 ||
    longest.measured.valueMs > totalMs * CLOSE_UP_BELOW
  )
    return null;
  const { valueMs } = longest.measured;
  return {
    step: longest.step,
    originMs: longest.faultAtMs,
    span: {
      fromMs: Math.max(span.fromMs, longest.faultAtMs - valueMs * 0.5),
      toMs: Math.min(span.toMs, longest.faultAtMs + valueMs * 2),
    },
    description: sentence(say`${longest.name} ${measuredText(longest.measured)} after the fault`),
  };
}

function numberMoments(record: RunRecord): readonly NumberedMoment[] {
  const all = runMoments(record);
  const kept =
    all.length <= MAX_MARKS
      ? all
      : all.filter(({ kind }) => kind === "fault" || kind === "repaired" || kind === "alarm");
  return kept.map((moment, index) => ({ ...moment, number: index + 1 }));
}

function describeChart(record: RunRecord, marks: readonly NumberedMoment[]): Text {
  const phases = runPhases(record).map(
    (phase) =>
      say`${phase.label} from ${formatMoment(phase.fromMs)} to ${formatMoment(phase.toMs)}`,
  );
  const moments = marks.map((mark) => say`${mark.text} at ${formatMoment(mark.atMs)}`);
  const rows = [
    ...record.leaders.map(describeLeaders),
    ...drawnRows(record).map(({ words }) => words),
  ];
  return joinWith(
    [
      say`${record.verdict} Phases: ${joinTexts(phases, ";")}.`,
      moments.length === 0 ? "" : say`Moments: ${joinTexts(moments, ";")}.`,
      ...rows,
    ],
    " ",
  );
}

function marksList(marks: readonly NumberedMoment[]): Markup | false {
  if (marks.length === 0) return false;
  return markup`<ol class="marks" role="list">${marks.map(
    (mark) =>
      markup`<li><b class="m-${mark.kind}">${mark.number}</b> <span>${formatMoment(mark.atMs)}</span> <span>${mark.text}</span></li>\n`,
  )}</ol>
`;
}

export function legend(record: RunRecord, hasLeaders: boolean): Markup | false {
  if (record.probes.length === 0) return false;
  const item = (shape: Markup, words: Text): Markup =>
    markup`<li><svg aria-hidden="true" width="26" height="14">${shape}</svg>${words}</li>`;
  return markup`<ul class="key" role="list">${[
    item(
      markup`<rect class="s-ok" x="0" y="4" width="26" height="5" ${paint("good")}/>`,
      say`succeeded`,
    ),
    record.probes.some(({ strip }) => strip.some(({ state }) => state === "late")) &&
      item(
        markup`<rect class="s-late" x="0" y="3" width="26" height="8" ${paint("late")}/>`,
        say`blocked, answered late`,
      ),
    item(
      markup`<rect class="s-failed" x="0" y="2" width="26" height="10" ${paint("bad")}/>`,
      say`failed{@call}`,
    ),
    ...chartKey(shareCharts(record)).map(({ shape, words }) => item(shape, words)),
    item(
      markup`<rect class="s-none" fill="${UNSAMPLED_FILL}" x="0" y="2" width="26" height="10"/>`,
      say`not sampled`,
    ),
    item(
      markup`<path class="gap" d="M1 6h24v1h-24zM1 4h1.4v5h-1.4zM23.6 4h1.4v5h-1.4z" ${paint("ink")}/>`,
      say`longest times without a success`,
    ),
    ...(!hasLeaders
      ? []
      : [
          item(
            markup`<rect class="leader" x="0" y="1" width="26" height="12" ${paint("box")}/>`,
            say`leader`,
          ),
        ]),
    faultBands(record).some(({ step }) => !isUnconfirmed(step)) &&
      item(
        markup`<rect class="band" x="0" y="0" width="26" height="14" ${paint("tint")}/>`,
        say`fault in place`,
      ),
  ]}</ul>
`;
}
