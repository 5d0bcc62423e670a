// The run chart, with phases, faults, probes and marks on one time axis.

import type { LeaderLine, RunRecord } from "../../core/records/record.ts";
import type { Span } from "../../measure/spans.ts";
import type { Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { cutColumns } from "../columns.ts";
import { type Markup, markup, trusted, withWords } from "../html/markup.ts";
import { type FaultBand, faultBands, isUnconfirmed, runPhases } from "../run/phases.ts";
import type { Moment, Phase } from "../run/timeline-source.ts";
import { chartHeight, drawChart, type ShareChart } from "./customers.ts";
import { paint } from "./defs.ts";
import { LEADER_ROW_HEIGHT, leaderRow } from "./leaders.ts";
import type { DrawnRow } from "./rows.ts";
import { labelFit, percent, ticks, width } from "./scale.ts";
import { ROW_HEIGHT, STRIP_HEIGHT, STRIP_TOP, stripRow } from "./strip.ts";

const MARK_LANE = 20;
const PHASE_HEIGHT = 20;
const AXIS_HEIGHT = 24;
/** On the narrowest screen a mark is this wide. */
const MARK_PERCENT = 6.5;
const BAR_ROW_HEIGHT = 26;
const BAR_CLASS = { ink: "gap", good: "b-met", bad: "b-missed" };

/** A labelled stretch of time, in a row of its own below the probes. */
export interface Bar extends Span {
  readonly label: Text;
  readonly tone: keyof typeof BAR_CLASS;
}

export interface TimelineOptions {
  readonly record: RunRecord;
  readonly span: Span;
  /** Moment that the axis counts from. */
  readonly originMs: number;
  /** Unique in the page. */
  readonly id: string;
  readonly title: Text;
  readonly description: Text;
  readonly marks: readonly NumberedMoment[];
  readonly leaders: readonly LeaderLine[];
  readonly charts?: readonly ShareChart[];
  readonly rows: readonly DrawnRow[];
  readonly bars?: readonly Bar[];
}

export interface NumberedMoment extends Moment {
  readonly number: number;
}

/** Draws the chart. Widths are percentages and heights pixels, so there is no view box. */
export function timeline(options: TimelineOptions): Markup {
  const { span, record, charts = [], bars = [] } = options;
  const marks = place(options.marks, span);
  const lanes = Math.max(0, ...marks.map((mark) => mark.lane + 1));
  const phasesTop = lanes * MARK_LANE + 2;
  const leadersTop = phasesTop + PHASE_HEIGHT + 5;
  const chartTop = (index: number): number =>
    charts
      .slice(0, index)
      .reduce(
        (top, chart) => top + chartHeight(chart),
        leadersTop + options.leaders.length * LEADER_ROW_HEIGHT,
      );
  const rowsTop = chartTop(charts.length);
  const barsTop = rowsTop + options.rows.length * ROW_HEIGHT;
  const axisTop = barsTop + bars.length * BAR_ROW_HEIGHT + 2;
  const strips = options.rows.map((_, index) => rowsTop + index * ROW_HEIGHT + STRIP_TOP);
  const bands = faultBands(record).filter(
    (band) => !isUnconfirmed(band.step) && band.toMs > span.fromMs && band.fromMs < span.toMs,
  );
  const phases = runPhases(record).filter(
    (phase) => phase.toMs > span.fromMs && phase.fromMs < span.toMs,
  );
  const background = [
    bands.map((band) => bandShape(band, span, phasesTop, axisTop)),
    marks.map((mark) => markLine(mark, phasesTop)),
  ];
  const content = [
    phases.map((phase) => phaseShape(phase, span, phasesTop)),
    options.leaders.map((line, index) =>
      leaderRow(line, span, leadersTop + index * LEADER_ROW_HEIGHT),
    ),
    charts.map((chart, index) => drawChart(chart, span, chartTop(index))),
    options.rows.map((row, index) => stripRow(row, span, rowsTop + index * ROW_HEIGHT)),
  ];
  const foreground = [
    bars.map((bar, index) => barRow(bar, span, barsTop + index * BAR_ROW_HEIGHT)),
    marks.map((mark) => markTicks(mark, strips)),
    axis(span, options.originMs, axisTop),
    marks.map(markSign),
  ];
  return markup`<svg role="img" aria-labelledby="${options.id}-t ${options.id}-d" width="100%" height="${axisTop + AXIS_HEIGHT}" ${paint("text")}>
<title id="${options.id}-t">${options.title}</title><desc id="${options.id}-d">${options.description}</desc>
${background}
${content}
${foreground}</svg>`;
}

/** The nested picture clips a long label. */
function barRow({ label, fromMs, toMs, tone }: Bar, span: Span, top: number): Markup {
  const name = markup`<text class="row" x="0" y="12">${withWords(label, (words) => cutColumns(words, 48))}</text>`;
  const track = markup`<rect class="b-room" y="19" width="100%" height="1" ${paint("tint")}/>`;
  const barWidth = Math.max(0.3, width(span, fromMs, toMs));
  const bar = markup`<rect class="${BAR_CLASS[tone]}" x="${percent(span, fromMs)}%" y="16" width="${barWidth}%" height="7" ${paint(tone)}/>`;
  return markup`<svg y="${top}" width="100%" height="${BAR_ROW_HEIGHT}">${name}${track}${bar}</svg>`;
}

interface PlacedMark {
  readonly mark: NumberedMoment;
  readonly x: number;
  readonly lane: number;
}

/** Stacks marks that are close together, in as many lanes as needed. */
function place(marks: readonly NumberedMoment[], span: Span): readonly PlacedMark[] {
  const lastX: number[] = [];
  return marks
    .filter((mark) => mark.atMs >= span.fromMs && mark.atMs <= span.toMs)
    .map((mark) => {
      const x = percent(span, mark.atMs);
      const free = lastX.findIndex((last) => x - last >= MARK_PERCENT);
      const lane = free < 0 ? lastX.length : free;
      lastX[lane] = x;
      return { mark, x, lane };
    });
}

function markSign({ mark, x, lane }: PlacedMark): Markup {
  const y = lane * MARK_LANE + 10;
  const circle = markup`<circle class="mark m-${mark.kind}" cx="${x}%" cy="${y}" r="8" ${paint("box")}/>`;
  return markup`${circle}<text class="mark-n m-${mark.kind}" x="${x}%" y="${y + 3.5}" text-anchor="middle">${mark.number}</text>`;
}

/** The line from a mark down to the phases. */
function markLine({ mark, x, lane }: PlacedMark, phasesTop: number): Markup {
  return markup`<line class="mark-line m-${mark.kind}" x1="${x}%" x2="${x}%" y1="${lane * MARK_LANE + 18}" y2="${phasesTop}" ${paint("line")}/>`;
}

/** Ticks across each strip, skipping the labels between them. */
function markTicks({ x }: PlacedMark, strips: readonly number[]): Markup {
  const across = strips.map((top) => `M0 ${top}v${STRIP_HEIGHT}`).join("");
  return markup`<svg aria-hidden="true" x="${x}%" overflow="visible"><path class="mark-tick" d="${trusted(across)}" ${paint("line")}/></svg>`;
}

function bandShape(band: FaultBand, span: Span, top: number, bottom: number): Markup {
  const x = percent(span, band.fromMs);
  return markup`<rect class="band" x="${x}%" width="${width(span, band.fromMs, band.toMs)}%" y="${top}" height="${bottom - top}" ${paint("tint")}/>`;
}

function phaseShape(phase: Phase, span: Span, top: number): Markup {
  const from = Math.max(phase.fromMs, span.fromMs);
  const share = width(span, from, phase.toMs);
  const x = percent(span, from);
  const middle = Math.round((x + share / 2) * 1000) / 1000;
  const label = withWords(phase.label, (words) => {
    const fit = labelFit(words, share);
    return (
      fit !== "none" &&
      markup`<text class="phase${fit === "wide" && " wide"}" x="${middle}%" y="${top + 14}" text-anchor="middle">${words}</text>`
    );
  });
  return markup`<rect class="phase p-${phase.kind}" x="${x}%" width="${share}%" y="${top}" height="${PHASE_HEIGHT}" ${paint("box")}/>${label}`;
}

function axis(span: Span, originMs: number, top: number): Markup {
  const at = ticks(span, originMs, 8);
  const tickMarks = at.map((ms, index) =>
    tick(ms, originMs, percent(span, ms), top, index % 2 === 1),
  );
  return markup`<line class="axis" x1="0" x2="100%" y1="${top}" y2="${top}" ${paint("line")}/>${tickMarks}`;
}

function tick(ms: number, originMs: number, x: number, top: number, wide: boolean): Markup {
  const anchor = tickAnchor(x);
  const text = ms === originMs ? "0" : formatDuration(ms - originMs).replace("-", "−");
  const stroke = markup`<line class="axis" x1="${x}%" x2="${x}%" y1="${top}" y2="${top + 4}" ${paint("line")}/>`;
  return markup`${stroke}<text class="tick${wide && " wide"}" x="${x}%" y="${top + 17}" text-anchor="${anchor}">${text}</text>`;
}

/** Text that crosses the edge is cut off in print. */
function tickAnchor(x: number): string {
  if (x < 4) return "start";
  return x > 96 ? "end" : "middle";
}
