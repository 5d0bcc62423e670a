// The numbers behind the chart's strips.

import { quoteServerError, SENTINEL_WRITES } from "../../../core/records/probe-error.ts";
import type { ProbeSummary, RunRecord } from "../../../core/records/record.ts";
import { probeReasons } from "../../../measure/failure-reasons.ts";
import { measuredText } from "../../../measure/fold/words.ts";
import { mergeSpans, overlapMs } from "../../../measure/spans.ts";
import { formatCount } from "../../../text/count.ts";
import { listNames } from "../../../text/lists.ts";
import { counted, oneOrMany, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import {
  type Block,
  type Blocks,
  type Inline,
  paragraph,
  type Section,
  table,
  withNote,
} from "../../document/model.ts";
import { formatMoment, formatShare, NO_VALUE, probeLabel } from "../../format.ts";

const MAX_ROWS = 48;

export function probesPart(record: RunRecord): Section | null {
  const { probes, stalls } = record;
  if (probes.length === 0) return null;
  const samples = probes.reduce(
    (sum, row) => sum + (row.endpoint === "any" ? 0 : row.ok + row.failed),
    0,
  );
  return {
    id: "probes",
    title: say`Probes`,
    summary: say`${counted(samples, "request")} from ${counted(new Set(probes.map(({ probe }) => probe)).size, "probe")}`,
    body: [
      ...probeTable(record),
      errorTable(record),
      stalls.length > 0 && paragraph(stallNote(record)),
      pressureNote(record),
    ],
  };
}

function pressureNote({ cpuPressure, outcome }: RunRecord): Block | false {
  if (cpuPressure === undefined || cpuPressure?.highMs === 0 || outcome === "passed") return false;
  return paragraph(
    cpuPressure === null
      ? say`The cluster ran on this machine, but CPU pressure was not recorded. Recording it requires Linux with PSI.`
      : say`The cluster ran on this machine, whose CPU pressure was high for ${formatDuration(cpuPressure.highMs)}.`,
  );
}

function probeTable(record: RunRecord): Blocks {
  // If not all rows fit, list those with failures or missing samples first.
  const rows =
    record.probes.length <= MAX_ROWS
      ? record.probes
      : record.probes.toSorted((a, b) => b.failedMs - a.failedMs || b.notSampled - a.notSampled);
  const more = rows.length - MAX_ROWS;
  const omitted =
    more > 0 &&
    paragraph(
      say`${counted(more, "more row")} with fewer failures ${oneOrMany(more, "is", "are")} in ${"run.json"}.`,
    );
  return [
    table({
      caption: say`Requests are sent on a fixed schedule, without waiting for earlier ones, and timed from when they were due. Availability is succeeded ÷ (succeeded + failed).`,
      columns: [
        { title: say`Probe` },
        { title: say`Succeeded`, numeric: true },
        { title: say`Failed{@calls}`, numeric: true },
        { title: say`Not sampled`, numeric: true },
        { title: say`Longest outage`, numeric: true },
        { title: say`Down for`, numeric: true },
        { title: say`Availability`, numeric: true },
        { title: say`p50 / p99 / max`, numeric: true },
      ],
      rows: rows.slice(0, MAX_ROWS).map((probe) => probeRow(probe, record)),
    }),
    omitted,
  ];
}

function errorTable({ probeErrors }: RunRecord): Block | false {
  if (probeErrors === undefined) return false;
  return table({
    caption: say`Errors that servers returned, the most frequent first`,
    columns: [
      { title: say`Probe` },
      { title: say`Server's error` },
      { title: say`Requests{@errors}`, numeric: true },
      { title: say`First seen`, numeric: true },
      { title: say`Last seen`, numeric: true },
    ],
    rows: probeErrors
      .slice(0, MAX_ROWS)
      .map((error) => [
        error.probe === SENTINEL_WRITES ? say`Test writes` : error.probe,
        quoteServerError(error),
        formatCount(error.count),
        formatMoment(error.firstMs),
        formatMoment(error.lastMs),
      ]),
  });
}

function probeRow(probe: ProbeSummary, { customers }: RunRecord): readonly Inline[] {
  const request = customers?.find((view) => view.probe === probe.probe)?.request;
  const pace = say`every ${formatDuration(probe.everyMs)}, timeout ${formatDuration(probe.deadlineMs)}`;
  const latency = probe.latencyMs;
  return [
    withNote(probeLabel(probe), request === undefined ? pace : listNames([request, pace])),
    formatCount(probe.ok),
    withNote(formatCount(probe.failed), probeReasons(probe)),
    formatCount(probe.notSampled),
    gapCell(probe),
    probe.gaps.length === 0
      ? NO_VALUE
      : withNote(formatDuration(probe.failedMs), say`${counted(probe.gaps.length, "outage")}`),
    formatShare(probe.availability),
    latency === null
      ? NO_VALUE
      : `${[latency.p50, latency.p99, latency.max].map((ms) => ms.toFixed(ms < 10 ? 1 : 0)).join(" / ")} ms`,
  ];
}

function gapCell(probe: ProbeSummary): Inline {
  const gap = probe.longestGap;
  if (gap === null) return NO_VALUE;
  const from =
    gap.toMs === null
      ? say`from ${formatMoment(gap.fromMs)}, not over`
      : say`from ${formatMoment(gap.fromMs)}`;
  const note =
    gap.notSampledMs > 0 ? say`${from}, ${formatDuration(gap.notSampledMs)} not sampled` : from;
  return withNote(measuredText(gap), note);
}

function stallNote(record: RunRecord): Text {
  const total = record.stalls.reduce((sum, stall) => sum + (stall.toMs - stall.fromMs), 0);
  if (record.stalls.some(({ by }) => by === "relay"))
    return say`Firedrill or its relay to the nodes stalled for ${formatDuration(overlapMs(mergeSpans(record.stalls), 0, Number.POSITIVE_INFINITY))}. That time counts as not sampled.`;
  return say`This machine was too busy to measure for ${formatDuration(total)} (${counted(record.stalls.length, "pause")}). That time counts as not sampled.`;
}
