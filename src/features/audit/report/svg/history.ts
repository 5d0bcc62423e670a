// One objective over many runs: every run with its own value and its own limit. Four points a year
// make no trend, so none is drawn.
import type { Verdict } from "../../../../core/outcome.ts";
import { VERDICT_SIGN } from "../../../../report/format.ts";
import { type Markup, markup, sayMarkup } from "../../../../report/html/markup.ts";
import { badness, valueText } from "../../../../report/run/objective-value.ts";
import { paint, VERDICT_PAINT } from "../../../../report/svg/defs.ts";
import { CHANGED_TEXT } from "../../../../report/terms.ts";
import { listNames } from "../../../../text/lists.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import type { Basis, ObjectiveSummary } from "../history/summary.ts";

export interface HistoryPoint {
  /** ISO time of the attempt. */
  readonly startedAt: string;
  /** null: this attempt has no value. */
  readonly value: number | null;
  /** The formatted value, with its resolution. */
  readonly shown: Text | null;
  readonly low: number | null;
  readonly high: number | null;
  readonly limit: number | null;
  readonly verdict: Verdict | null;
  /** Changes since the previous run that prevent comparison. */
  readonly changed: readonly Basis[];
}

export interface HistoryOptions {
  /** The chart's ID, used for labels. Unique on the page. */
  readonly id: string;
  readonly title: Text;
  readonly kind: ObjectiveSummary["kind"];
  /** Oldest first. */
  readonly points: readonly HistoryPoint[];
}

const HEIGHT = 112;
const TOP = 14;
const BOTTOM = 78;
/** Baselines below the axis, for the verdict icons and for the first and last day. */
const SIGNS = BOTTOM + 13;
const DAYS = BOTTOM + 29;
/** More points would overlap on a 360 px phone. */
const MAX_POINTS = 48;

/** Draws the chart; false if fewer than two runs have a value. */
export function historyPlot(options: HistoryOptions): Markup | false {
  const { kind } = options;
  const points = options.points.slice(-MAX_POINTS);
  const heights = points.flatMap(({ value, high, limit }) =>
    [value, high, limit].flatMap((each) => (each === null ? [] : badness(kind, each))),
  );
  const measured = points.flatMap(({ value }) => (value === null ? [] : [value]));
  if (measured.length < 2) return false;
  const top = Math.max(...heights) * 1.1 || 1;
  const y = (value: number): number =>
    Math.round((BOTTOM - (badness(kind, value) / top) * (BOTTOM - TOP)) * 10) / 10;
  const limit = points.findLast((point) => point.limit !== null)?.limit ?? null;
  const days = [points[0]?.startedAt ?? "", points.at(-1)?.startedAt ?? ""].map(isoDay);
  const heading = sayMarkup`${markup`<strong>${options.title}</strong>`}: ${caption(options, points, limit)}`;
  const description = markup`<desc id="${options.id}-d">${finding(options, points, measured, limit)}</desc>`;
  const limitText =
    limit !== null &&
    markup`<text x="100%" y="${limitLabel(y(limit), points.at(-1)?.value ?? null, y)}" text-anchor="end">${say`limit ${valueText(kind, limit)}`}</text>`;
  const shapes = points.map((point, index) => shape(point, span(index, points.length), y));
  return markup`<figure><figcaption>${heading}</figcaption>
<svg role="img" aria-labelledby="${options.id}-t ${options.id}-d" width="100%" height="${HEIGHT}" ${paint("text")}><title id="${options.id}-t">${options.title}</title>${description}
<line class="axis" x1="0" x2="100%" y1="${BOTTOM}" y2="${BOTTOM}" ${paint("line")}/>${limitText}
${shapes}<text x="0" y="${DAYS}">${days[0] ?? ""}</text><text x="100%" y="${DAYS}" text-anchor="end">${days[1] ?? ""}</text></svg></figure>
`;
}

/** Places the label just above the limit line, or above the newest value if that is in the way. */
function limitLabel(limit: number, newest: number | null, y: (value: number) => number): number {
  const at = newest === null ? null : y(newest);
  return at === null || at > limit + 6 || at < limit - 18 ? limit - 4 : Math.min(limit, at) - 8;
}

function isoDay(iso: string): string {
  return iso.slice(0, 10);
}

function caption(
  { kind, points }: HistoryOptions,
  drawn: readonly HistoryPoint[],
  limit: number | null,
): Text {
  const shown = drawn.length;
  const last = drawn.findLast(({ value }) => value !== null);
  const [value, day] = [last?.shown ?? "", isoDay(last?.startedAt ?? "")];
  const newest =
    limit === null
      ? say`newest ${value} on ${day}`
      : say`newest ${value} on ${day}, limit ${valueText(kind, limit)}`;
  const what = kind === "availability" ? say`the failure rate` : say`the value`;
  const which =
    points.length > shown ? say`the last ${shown} of ${points.length} runs` : say`every run`;
  const changes = [...new Set(points.slice(-shown).flatMap(({ changed }) => changed))].map(
    (name) => CHANGED_TEXT[name],
  );
  return changes.length === 0
    ? say`${newest}. Chart: ${what} of ${which}; lower is better.`
    : say`${newest}. Chart: ${what} of ${which}; lower is better. A dotted line marks a change of ${listNames(changes)}: runs before and after the line are not comparable.`;
}

function finding(
  { kind }: HistoryOptions,
  points: readonly HistoryPoint[],
  measured: readonly number[],
  limit: number | null,
): Text {
  const worst = valueText(
    kind,
    kind === "availability" ? Math.min(...measured) : Math.max(...measured),
  );
  const missed = points.filter((point) => point.verdict === "missed").length;
  if (limit === null)
    return say`${counted(points.length, "run")}: ${measured.length} measured, ${missed} missed the objective; the worst result was ${worst}.`;
  return say`${counted(points.length, "run")}: ${measured.length} measured, ${missed} missed the objective; the worst result was ${worst} (limit ${valueText(kind, limit)}).`;
}

interface Place {
  readonly from: number;
  readonly middle: number;
  readonly to: number;
}

/** Percentages of the width. */
function span(index: number, count: number): Place {
  const at = (slot: number): number => Math.round((slot / count) * 100_000) / 1000;
  return { from: at(index), middle: at(index + 0.5), to: at(index + 1) };
}

function shape(
  point: HistoryPoint,
  { from, middle, to }: Place,
  y: (value: number) => number,
): Markup {
  const { value, low, high, limit, verdict, changed } = point;
  const cut =
    changed.length > 0 &&
    markup`<line class="mark-line" x1="${from}%" x2="${from}%" y1="2" y2="${BOTTOM}" ${paint("line")}/>`;
  const bound =
    limit !== null &&
    markup`<line class="limit" x1="${from}%" x2="${to}%" y1="${y(limit)}" y2="${y(limit)}" ${paint("line")}/>`;
  if (value === null || verdict === null)
    return markup`${cut}${bound}<text x="${middle}%" y="${SIGNS}" text-anchor="middle">–</text>`;
  const at = y(value);
  const range =
    low !== null &&
    high !== null &&
    Math.abs(y(low) - y(high)) > 9 &&
    markup`<line class="gap" x1="${middle}%" x2="${middle}%" y1="${y(low)}" y2="${y(high)}" ${paint("line")}/>`;
  const stem = markup`<line class="stem" x1="${middle}%" x2="${middle}%" y1="${BOTTOM}" y2="${at}" ${paint("line")}/>`;
  const dot = markup`<circle class="h-${verdict}" cx="${middle}%" cy="${at}" r="4.5" ${paint(VERDICT_PAINT[verdict])}/>`;
  return markup`${cut}${bound}${stem}${range}${dot}<text x="${middle}%" y="${SIGNS}" text-anchor="middle">${VERDICT_SIGN[verdict]}</text>`;
}
