// Every number behind the strips of the picture.
import type { ProbeSummary, RunRecord } from "../core/record.ts";
import { measuredText } from "../measure/words.ts";
import type { Messages } from "../text/messages.ts";
import { wordOf } from "../text/word-of.ts";
import { formatCount } from "../text/count.ts";
import { formatDuration } from "../util/duration.ts";
import { formatMoment, formatShare, NO_VALUE, probeLabel } from "./format.ts";
import { type Cell, code, type Part, paragraph, table, withNote } from "./html-parts.ts";
import { fill, type Markup, markup } from "./markup.ts";

/** Rows of probes listed. */
const MOST_ROWS = 48;

export function probesPart(record: RunRecord, text: Messages): Part | null {
  const say = text.detail.probes;
  const { probes, stalls } = record;
  if (probes.length === 0) return null;
  const shots = probes.reduce((sum, row) => sum + (row.endpoint === "any" ? 0 : row.shots), 0);
  return {
    id: "probes",
    title: say.title,
    finding: say.rows(new Set(probes.map(({ probe }) => probe)).size, shots),
    body: [probeTable(record, text), stalls.length > 0 && paragraph(stallNote(record, text))],
  };
}

function probeTable(record: RunRecord, text: Messages): Markup {
  const say = text.detail.probes;
  // Where not all rows fit, those that have something to tell go first.
  const rows =
    record.probes.length <= MOST_ROWS
      ? record.probes
      : record.probes.toSorted((a, b) => b.failedMs - a.failedMs || b.notSampled - a.notSampled);
  const more = rows.length - MOST_ROWS;
  return markup`${table({
    caption: say.caption,
    columns: [
      { title: say.probe },
      { title: say.ok, numeric: true },
      { title: say.failed, numeric: true },
      { title: say.notSampled, numeric: true },
      { title: say.longestGap, numeric: true },
      { title: say.failedFor, numeric: true },
      { title: say.availability, numeric: true },
      { title: say.latency, numeric: true },
    ],
    rows: rows.slice(0, MOST_ROWS).map((row) => probeRow(row, text)),
  })}${more > 0 && paragraph(fill((file) => say.moreRows(more, file), code("run.json")))}`;
}

function probeRow(probe: ProbeSummary, text: Messages): readonly Cell[] {
  const say = text.detail.probes;
  const causes = Object.entries(probe.failuresBy).filter(([, count]) => count > 0);
  const latency = probe.latencyMs;
  return [
    withNote(probeLabel(probe, text), say.every(formatDuration(probe.everyMs), formatDuration(probe.deadlineMs))),
    formatCount(probe.ok),
    withNote(formatCount(probe.failed), causes.map(([cause, count]) => say.cause(wordOf(say.causes, cause), count)).join(text.fold.comma)),
    formatCount(probe.notSampled),
    gapCell(probe, text),
    probe.gaps.length === 0 ? NO_VALUE : withNote(formatDuration(probe.failedMs), say.gaps(probe.gaps.length)),
    formatShare(probe.availability),
    latency === null ? NO_VALUE : `${[latency.p50, latency.p99, latency.max].map((ms) => ms.toFixed(ms < 10 ? 1 : 0)).join(" / ")} ms`,
  ];
}

function gapCell(probe: ProbeSummary, text: Messages): Cell {
  const say = text.detail.probes;
  const gap = probe.longestGap;
  if (gap === null) return NO_VALUE;
  const from = gap.toMs === null ? say.fromOpen(formatMoment(gap.fromMs)) : say.from(formatMoment(gap.fromMs));
  const note = gap.notSampledMs > 0 ? say.fromUnsampled(from, formatDuration(gap.notSampledMs)) : from;
  return withNote(measuredText(gap, text), note);
}

function stallNote(record: RunRecord, { detail }: Messages): string {
  const total = record.stalls.reduce((sum, stall) => sum + (stall.toMs - stall.fromMs), 0);
  return detail.probes.stalled(record.stalls.length, formatDuration(total));
}
