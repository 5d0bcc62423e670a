// Turns a run's probes into the chart's rows, named in words: one for each probe, from the customers
// inwards, and one for each member.
import { isRedundancyProbe } from "../../core/probe-traits.ts";
import type {
  CustomerView,
  Gap,
  ProbeSummary,
  RunRecord,
  StripSegment,
} from "../../core/records/record.ts";
import { measuredText } from "../../measure/fold/words.ts";
import { classifyProbe, LAYERS } from "../../measure/layers.ts";
import { isClientProbe } from "../../measure/recovery.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { probeTitle, shortNames } from "../probe-names.ts";
import { faultFigures } from "../run/fault-figures.ts";
import { fitStrip } from "./fit-strip.ts";
import type { Note } from "./lanes.ts";
import { listProbeNotes } from "./notes.ts";

/** Limit on rows in the per-endpoint chart. */
const MAX_ENDPOINTS = 18;

/** One chart row: a probe at one endpoint, or several overlaid with the worst on top. */
export interface DrawnRow {
  readonly probe: string;
  readonly type: string;
  readonly label: Text;
  /** The figure below its label; may be empty. */
  readonly value: Text;
  readonly strips: readonly (readonly StripSegment[])[];
  readonly gaps: readonly Gap[];
  readonly failed: number;
  readonly notes?: readonly Note[];
  /** Drawn instead of the strips, to show which share of the requests failed. */
  readonly requests?: CustomerView | undefined;
  /** Its failures mean that a spare is missing, and not an outage. */
  readonly isSpare?: boolean;
  /** Text description of the row, for screen readers. */
  readonly words: Text;
}

/** One row for each probe. Those that act as clients come first. */
export function drawnRows(record: RunRecord): readonly DrawnRow[] {
  const depth = ([row]: readonly ProbeSummary[]): number =>
    row === undefined || hasOnlyFailures(row) || !isClientProbe(row.type)
      ? LAYERS.length
      : LAYERS.indexOf(classifyProbe(row.type));
  return [...Map.groupBy(record.probes, ({ probe }) => probe).values()]
    .map((rows) => {
      // The "any" row is up when any endpoint is.
      const overall = rows.filter(({ endpoint }) => endpoint === "any");
      return overall.length > 0 ? overall : rows;
    })
    .toSorted((a, b) => depth(a) - depth(b))
    .flatMap((rows) => probeRow(rows, record));
}

/** Overlays a probe's rows, so that no failure is hidden. */
function probeRow(rows: readonly ProbeSummary[], record: RunRecord): readonly DrawnRow[] {
  const [worst] = rows.toSorted(
    (a, b) => (b.longestGap?.valueMs ?? 0) - (a.longestGap?.valueMs ?? 0),
  );
  if (worst === undefined) return [];
  const view = record.customers?.find(({ probe }) => probe === worst.probe);
  const name = nameRow(worst, record);
  const notes = listProbeNotes(record, worst);
  const failed = rows.reduce((sum, row) => sum + row.failed, 0);
  const timed = faultFigures(record)
    .flatMap(({ byProbe }) => byProbe.filter(({ probe }) => probe === worst.probe))
    .flatMap(({ toMs, ...rest }) => (toMs === null ? [] : { ...rest, toMs }));
  // Notes already have the durations.
  const failing = rows.find((row) => row.failed > 0) ?? worst;
  const figure =
    notes.length > 0
      ? ""
      : (describeRedundancy(failing) ?? describeCut(failing, record) ?? keyNumber(failing));
  const label =
    rows.length > 1 ? say`${name}, the worst of ${counted(rows.length, "endpoint")}` : name;
  return [
    {
      ...singleRow(worst, label),
      value: view === undefined ? figure : countRequests(view, worst),
      strips: rows.map(({ strip, everyMs }) => fitStrip(strip, timed, everyMs)),
      failed,
      notes,
      requests: failed > 0 ? view : undefined,
    },
  ];
}

/** A Service by its name, unless several probes ask it. */
function nameRow(row: ProbeSummary, { probes, customers = [] }: RunRecord): Text {
  const subject = customers.find(({ probe }) => probe === row.probe)?.subject;
  const subjects = customers.flatMap((each) => each.subject ?? []);
  // This row is up while one server answers, so "each server" would mislead.
  if (row.endpoint === "any" && row.type === "api-read")
    return say`Kubernetes API reads, from at least one server`;
  if (subject === undefined) return probeTitle(row, probes);
  const name = shortNames(subjects)(subject);
  const [id = "", , ...zone] = row.probe.split("@");
  return subjects.filter((each) => each === subject).length > 1
    ? say`${name} (${[id, ...zone].join(", ")})`
    : name;
}

/** A row that never succeeded reveals nothing about the fault's effect on clients. */
function hasOnlyFailures({ ok, failed }: ProbeSummary): boolean {
  return ok === 0 && failed > 0;
}

/**
 * Endpoint rows of probes that have several, preferring those that failed longest, and the number
 * left out.
 */
export function endpointRows(record: RunRecord): {
  readonly rows: readonly DrawnRow[];
  readonly left: number;
} {
  const members = [...Map.groupBy(record.probes, ({ probe }) => probe).values()]
    .filter((rows) => rows.length > 1)
    .flatMap((rows) => rows.filter(({ endpoint }) => endpoint !== "any"));
  const worst = new Set(
    members
      .toSorted((a, b) => b.failedMs - a.failedMs || b.notSampled - a.notSampled)
      .slice(0, MAX_ENDPOINTS),
  );
  return {
    rows: members
      .filter((row) => worst.has(row))
      .map((row) => singleRow(row, say`${nameRow(row, record)} on ${row.endpoint}{@endpoint}`)),
    left: members.length - worst.size,
  };
}

function singleRow(row: ProbeSummary, label: Text): DrawnRow {
  const { probe, type, gaps, failed } = row;
  return {
    probe,
    type,
    label,
    value: keyNumber(row),
    strips: [row.strip],
    gaps,
    failed,
    isSpare: isRedundancyProbe(type),
    words: describeRow(row, label),
  };
}

/** Counts from the first fault on, as objectives do, unless requests failed before it. */
function countRequests({ sinceFault }: CustomerView, row: ProbeSummary): Text {
  const isAfter = sinceFault !== undefined && (sinceFault.failed > 0 || row.failed === 0);
  const { ok, failed } = isAfter ? sinceFault : row;
  if (ok + failed === 0)
    return row.ok === 0 ? say`nothing sampled` : say`not asked after the fault`;
  return failed === 0
    ? say`none of ${ok} failed{@requests}`
    : say`${failed} of ${ok + failed} failed{@requests}`;
}

/** Each probe times a loss of redundancy differently, so the figure is left to `redundancyRow`. */
function describeRedundancy(row: ProbeSummary): Text | null {
  if (!isRedundancyProbe(row.type) || row.failed === 0 || hasOnlyFailures(row)) return null;
  return row.gaps.length > 1
    ? say`redundancy fell ${row.gaps.length} times`
    : say`reduced redundancy`;
}

/** A killed runner's probes stopped with it, so "no failure" would claim too much. */
function describeCut(
  { ok, failed }: ProbeSummary,
  { complete, recoveredLater }: RunRecord,
): Text | null {
  return (recoveredLater || !complete) && ok > 0 && failed === 0
    ? say`no failure while sampled`
    : null;
}

function keyNumber(row: ProbeSummary): Text {
  if (row.failed + row.ok === 0) return say`nothing sampled`;
  if (hasOnlyFailures(row)) return say`never succeeded`;
  if (row.outageMs !== undefined)
    return isRedundancyProbe(row.type)
      ? say`reduced redundancy for ${formatDuration(row.outageMs)}`
      : say`longest outage ${formatDuration(row.outageMs)}`;
  if (row.longestGap === null || (row.failed === 0 && row.gaps.length === 0))
    return row.failed === 0
      ? say`no failure`
      : say`${row.failed} of ${row.ok + row.failed} failed{@requests}`;
  const time = formatDuration(row.longestGap.valueMs);
  // Sampling always ends some time after the last success, so an open gap alone is not an outage.
  if (row.longestGap.toMs === null && row.failed > 0) return say`longest gap ${time}, still open`;
  return row.gaps.length > 1
    ? say`${row.gaps.length} gaps, longest ${time}`
    : say`longest gap ${time}`;
}

function describeRow(row: ProbeSummary, label: Text): Text {
  const { ok, failed, notSampled, longestGap } = row;
  if (longestGap === null)
    return say`${label}: ${ok} ok, ${failed} failed, ${notSampled} not sampled, no gap measured.`;
  return say`${label}: ${ok} ok, ${failed} failed, ${notSampled} not sampled, longest time without a success ${measuredText(longestGap)}.`;
}
