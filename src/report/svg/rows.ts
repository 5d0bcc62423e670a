// Selects the chart's rows: the clients' view first, then one row per probe. Members get their own
// rows in a second chart.
import { declaredProbe } from "../../core/records/customers.ts";
import type { Gap, ProbeSummary, RunRecord, StripSegment } from "../../core/records/record.ts";
import { measuredText } from "../../measure/fold/words.ts";
import { classifyProbe, LAYERS, type Layer } from "../../measure/layers.ts";
import { isClientProbe } from "../../measure/recovery.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { groupBy } from "../../util/group-by.ts";
import { formatShare, probeLabel } from "../format.ts";

/** Limit on rows in a close-up. */
const MAX_ROWS = 14;

/** Limit on rows in the per-endpoint chart, which is not printed. */
const MAX_ENDPOINTS = 18;

/** One chart row: a probe at one endpoint, or several overlaid with the worst on top. */
export interface DrawnRow {
  readonly label: Text;
  /** The figure shown at its right. */
  readonly value: Text;
  readonly strips: readonly (readonly StripSegment[])[];
  readonly gaps: readonly Gap[];
  /** Text description of the row, for screen readers. */
  readonly words: Text;
}

/** The rows of a run's main chart. */
export function drawnRows(record: RunRecord): readonly DrawnRow[] {
  const probes = groupProbes(record);
  if (probes.some((probe) => ["application", "replicas"].includes(probeLayer(probe))))
    return byLayer(probes);
  const clients = probes.filter(({ rows }) =>
    rows.some((row) => isClientProbe(row.type) && !hasOnlyFailures(row)),
  );
  const [first] = clients;
  if (first === undefined) return probes.map(({ drawn }) => drawn);
  const others = probes.filter((probe) => probe !== first);
  // A single client probe doubles as the clients' row.
  if (clients.length === 1)
    return [
      { ...first.drawn, label: say`clients (${first.probe})` },
      ...others.map(({ drawn }) => drawn),
    ];
  const rows = clients.flatMap((probe) => probe.rows);
  return [mergeRows(rows, say`clients`), ...probes.map(({ drawn }) => drawn)];
}

/** One row for each probe, under its own name, from the customers inwards. */
export function probeRows(record: RunRecord): readonly DrawnRow[] {
  const depth = (probe: ProbeGroup): number => LAYERS.indexOf(probeLayer(probe));
  return groupProbes(record)
    .toSorted((a, b) => depth(a) - depth(b))
    .map(({ drawn }) => drawn);
}

const LAYER_LABEL: Readonly<Record<Layer, (probe: string) => Text>> = {
  application: (probe) => (probe === declaredProbe(probe) ? say`customers (${probe})` : probe),
  replicas: (probe) => say`replicas (${probe})`,
  api: (probe) => say`API (${probe})`,
  other: (probe) => probe,
};

function probeLayer({ rows: [row] }: ProbeGroup): Layer {
  return row === undefined || (hasOnlyFailures(row) && classifyProbe(row.type) === "application")
    ? "other"
    : classifyProbe(row.type);
}

/**
 * Puts customer requests above the status that Kubernetes reported. A combined row would hide the
 * difference.
 */
function byLayer(probes: readonly ProbeGroup[]): readonly DrawnRow[] {
  return LAYERS.flatMap((layer) =>
    probes
      .filter((each) => probeLayer(each) === layer)
      .map(({ probe, drawn }) => ({ ...drawn, label: LAYER_LABEL[layer](probe) })),
  );
}

/** A row that never succeeded reveals nothing about the fault's effect on clients. */
function hasOnlyFailures({ ok, failed }: ProbeSummary): boolean {
  return ok === 0 && failed > 0;
}

interface ProbeGroup {
  readonly probe: string;
  /**
   * The probe's "any" row, which is up when any endpoint is; without one, all its endpoint rows.
   */
  readonly rows: readonly ProbeSummary[];
  readonly drawn: DrawnRow;
}

function groupProbes({ probes }: RunRecord): readonly ProbeGroup[] {
  return [...groupBy(probes, ({ probe }) => probe)].map(([probe, each]) => {
    const overall =
      each.find(({ endpoint }) => endpoint === "any") ?? (each.length === 1 ? each[0] : undefined);
    if (overall === undefined)
      return {
        probe,
        rows: each,
        drawn: mergeRows(each, say`${probe}, the worst of ${counted(each.length, "endpoint")}`),
      };
    return { probe, rows: [overall], drawn: { ...singleRow(overall), label: probe } };
  });
}

/**
 * Endpoint rows of probes that have several, preferring those that failed longest, and the number
 * left out.
 */
export function endpointRows(record: RunRecord): {
  readonly rows: readonly DrawnRow[];
  readonly left: number;
} {
  const members = [...groupBy(record.probes, ({ probe }) => probe).values()]
    .filter((rows) => rows.length > 1)
    .flatMap((rows) => rows.filter(({ endpoint }) => endpoint !== "any"));
  const worst = new Set(
    members
      .toSorted((a, b) => b.failedMs - a.failedMs || b.notSampled - a.notSampled)
      .slice(0, MAX_ENDPOINTS),
  );
  return {
    rows: members.filter((row) => worst.has(row)).map(singleRow),
    left: members.length - worst.size,
  };
}

/** The individual rows that `chosen` picks, for a close-up. */
export function rowsWhere(
  record: RunRecord,
  chosen: (row: ProbeSummary) => boolean,
): readonly DrawnRow[] {
  return record.probes.filter(chosen).slice(0, MAX_ROWS).map(singleRow);
}

/** Merges rows into one that shows the worst state at every moment, so no failure is hidden. */
function mergeRows(rows: readonly ProbeSummary[], label: Text): DrawnRow {
  const longest = rows.toSorted(
    (a, b) => (b.longestGap?.valueMs ?? 0) - (a.longestGap?.valueMs ?? 0),
  )[0];
  const value = longest === undefined ? "" : keyNumber(longest);
  const failed = rows.reduce((sum, row) => sum + row.failed, 0);
  const words =
    longest === undefined || longest.longestGap === null
      ? say`${label}: ${failed} failed in all.`
      : say`${label}: ${failed} failed in all, ${value} on ${probeLabel(longest)}.`;
  return { label, value, strips: rows.map(({ strip }) => strip), gaps: longest?.gaps ?? [], words };
}

function singleRow(row: ProbeSummary): DrawnRow {
  return {
    label: probeLabel(row),
    value: keyNumber(row),
    strips: [row.strip],
    gaps: row.gaps,
    words: describeRow(row),
  };
}

function keyNumber(row: ProbeSummary): Text {
  if (row.failed + row.ok === 0) return say`nothing sampled`;
  if (hasOnlyFailures(row)) return say`never succeeded`;
  // A partial outage has many short gaps, so count failed requests instead.
  if (classifyProbe(row.type) === "application" && row.failed > 0)
    return say`${row.failed} of ${counted(row.ok + row.failed, "request")} failed`;
  if (row.outageMs !== undefined) return say`longest outage ${formatDuration(row.outageMs)}`;
  if (row.longestGap === null) return say`${formatShare(row.availability)} ok`;
  const time = formatDuration(row.longestGap.valueMs);
  // Sampling always ends some time after the last success, so an open gap alone is not an outage.
  if (row.longestGap.toMs === null && row.failed > 0) return say`longest gap ${time}, still open`;
  return row.gaps.length > 1
    ? say`${row.gaps.length} gaps, longest ${time}`
    : say`longest gap ${time}`;
}

function describeRow(row: ProbeSummary): Text {
  const { ok, failed, notSampled, longestGap } = row;
  const label = probeLabel(row);
  if (longestGap === null)
    return say`${label}: ${ok} ok, ${failed} failed, ${notSampled} not sampled, no gap measured.`;
  return say`${label}: ${ok} ok, ${failed} failed, ${notSampled} not sampled, longest time without a success ${measuredText(longestGap)}.`;
}
