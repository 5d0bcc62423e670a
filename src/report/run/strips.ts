// The live view under the progress: each probe's state in words, and a strip of the last seconds.

import { SAMPLE } from "../../core/probe.ts";
import { isReplicasProbe } from "../../core/probe-traits.ts";
import { isSampledElsewhere } from "../../core/records/customers.ts";
import type { ProbeRow, RunEvent, Sample } from "../../core/records/event.ts";
import { type LiveOutages, liveOutages } from "../../measure/fold/live-outages.ts";
import { changesCluster } from "../../measure/fold/steps.ts";
import { isUnreadStatus } from "../../measure/samples/unread-pods.ts";
import { outageThresholdMs } from "../../measure/threshold.ts";
import { type Language, messageText, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { displayWidth, padColumns } from "../columns.ts";

/** Time covered by one character. */
const CELL_MS = 500;
const MAX_ROWS = 8;
const MAX_CELLS = 40;
/** Samples arrive in batches, at most this long after they were taken. */
const REPORTING_DELAY_MS = 500;
/** The corresponding delay for samples from another process. */
const DELIVERY_DELAY_MS = 2000;

interface Cell {
  ok: number;
  bad: number;
  /**
   * A slow probe's sample covers the cells up to its next one, which would otherwise look like
   * flapping.
   */
  untilMs: number;
}

interface ProbeState {
  readonly row: ProbeRow;
  readonly cells: Map<number, Cell>;
  /** The newest sample of each endpoint, by its row. */
  readonly latest: Map<number, { readonly dueMs: number; readonly ok: boolean }>;
  lastOkMs: number | null;
  /** Due time of the last skipped sample. */
  skippedMs: number;
  /** Start of the current stretch in which every endpoint failed, with no gap in the samples. */
  failingSinceMs: number | null;
}

export interface Strips extends Pick<LiveOutages, "longestMs"> {
  readonly event: (event: RunEvent) => void;
  /**
   * One line per probe, newest at the right, and a legend; empty until probes start. A probe is up
   * if any of its endpoints answers.
   */
  readonly lines: (columns: number) => readonly string[];
  /** Each probe's state in words, and for how long all its endpoints have been failing. */
  readonly states: () => readonly {
    readonly row: ProbeRow;
    readonly text: Text;
    readonly downMs: number;

    /** Endpoints whose latest sample failed. */
    readonly failing: readonly string[];
  }[];
}

export function liveStrips(language: Language): Strips {
  let rows: readonly ProbeRow[] = [];
  const probes = new Map<string, ProbeState>();
  let newest = 0;
  let nowMs = 0;
  let stoppedMs = Infinity;
  let isFault = false;
  let faultAtMs: number | null = null;
  const outages = liveOutages();
  const describe = (live: ProbeState): Text =>
    describeState(live, nowMs, outages.longestMs([live.row.probe]));
  const take = (row: ProbeRow, samples: readonly Sample[]): void => {
    const live = probes.get(row.probe) ?? newProbeState(row);
    probes.set(row.probe, live);
    for (const sample of samples) {
      newest = Math.max(newest, Math.floor((row.t0Ms + sample[0] * row.everyMs) / CELL_MS));
      addSample(live, row, sample);
    }
    for (const [at, { untilMs }] of live.cells)
      if (untilMs < (newest - MAX_CELLS) * CELL_MS) live.cells.delete(at);
  };
  return {
    longestMs: outages.longestMs,
    event: (event) => {
      outages.event(event);
      if (event.type === "step.intent")
        isFault = changesCluster(event.data.breaks, event.data.victims);
      if (event.type === "step.injected" && isFault) faultAtMs = event.data.faultAtMs;
      // Probes that have stopped are silent, which is not an outage.
      if (event.type === "probes.stopped") stoppedMs = event.data.atMs;
      nowMs = Math.min(stoppedMs, Math.max(nowMs, event.atMs));
      if (event.type === "probes.started") rows = event.data.rows;
      const row = event.type === "samples" ? rows[event.data.row] : undefined;
      if (event.type === "samples" && row !== undefined) take(row, event.data.shots);
    },
    states: () =>
      [...probes.values()].map((live) => ({
        row: live.row,
        text: describe(live),
        downMs: live.failingSinceMs === null ? 0 : nowMs - live.failingSinceMs,

        failing: rows
          .filter(({ row }) => live.latest.get(row)?.ok === false)
          .map(({ endpoint }) => endpoint),
      })),
    lines: (columns) => {
      const shown = [...probes].slice(0, MAX_ROWS).map(([name, live]) => ({
        name,
        live,
        state: messageText(describe(live), language),
      }));
      if (shown.length === 0) return [];
      const [names, states] = [
        Math.max(...shown.map(({ name }) => displayWidth(name))),
        Math.max(...shown.map(({ state }) => displayWidth(state))),
      ];
      const room = Math.min(MAX_CELLS, columns - names - states - 10);
      const lines = shown.map(({ name, live, state }) =>
        `${padColumns(name, names)}  ${padColumns(state, states)}  ${room < 10 ? "" : drawStrip(live, newest - room + 1, room)}`.trimEnd(),
      );
      return room < 10
        ? lines
        : [
            ...lines,
            " ".repeat(names + states + 4) +
              drawAxis(room, faultAtMs === null ? null : newest - Math.floor(faultAtMs / CELL_MS)),
            messageText(say`█ up  ▒ some failed  ░ down  · not sampled  ▲ fault`, language),
          ];
    },
  };
}

function newProbeState(row: ProbeRow): ProbeState {
  return {
    row,
    cells: new Map(),
    latest: new Map(),
    lastOkMs: null,
    skippedMs: -Infinity,
    failingSinceMs: null,
  };
}

function addSample(live: ProbeState, probeRow: ProbeRow, [n, code, latencyMs]: Sample): void {
  const { row, everyMs, t0Ms, oneIn = 1 } = probeRow;
  const dueMs = t0Ms + n * everyMs;
  const at = Math.floor(dueMs / CELL_MS);
  const cell = live.cells.get(at) ?? { ok: 0, bad: 0, untilMs: 0 };
  live.cells.set(at, cell);
  cell.untilMs = Math.max(cell.untilMs, dueMs + everyMs * oneIn);
  if (code === SAMPLE.notSampled || isUnreadStatus(probeRow.type, code)) {
    live.skippedMs = Math.max(live.skippedMs, dueMs);
    return;
  }
  const ok = code === SAMPLE.ok;
  cell[ok ? "ok" : "bad"] += 1;
  const beforeMs = live.latest.get(row)?.dueMs ?? -Infinity;
  if (dueMs < beforeMs) return;
  live.latest.set(row, { dueMs, ok });
  // Endpoints of a slow probe land in different cells, so each cell includes the others' latest
  // results.
  if (everyMs > CELL_MS)
    for (const other of live.latest.values()) cell[other.ok ? "ok" : "bad"] += 1;
  const isElsewhere = isSampledElsewhere(probeRow);
  if (isElsewhere && dueMs - beforeMs > outageThresholdMs(everyMs)) live.failingSinceMs = null;
  if (!ok) {
    if (![...live.latest.values()].some((each) => each.ok)) live.failingSinceMs ??= dueMs;
    return;
  }
  live.lastOkMs = Math.max(live.lastOkMs ?? 0, dueMs + latencyMs);
  live.failingSinceMs = null;
}

function describeState(
  { row, latest, lastOkMs, skippedMs, failingSinceMs }: ProbeState,
  nowMs: number,
  longestMs: number,
): Text {
  const { type, everyMs, deadlineMs } = row;
  const rounded = (ms: number): string => formatDuration(Math.max(100, Math.round(ms / 100) * 100));
  const isReplicas = isReplicasProbe(type);
  const down = (ms: number): Text =>
    isReplicas ? say`too few replicas for ${rounded(ms)}` : say`down for ${rounded(ms)}`;
  if (latest.size === 0) return say`not sampled`;
  const sampledMs = Math.max(...[...latest.values()].map(({ dueMs }) => dueMs));
  const unsampled = say`not sampled for ${rounded(nowMs - sampledMs)}`;
  if (isSampledElsewhere(row)) {
    // Silence only means that samples have not been delivered yet.
    if (nowMs - sampledMs > everyMs + deadlineMs + DELIVERY_DELAY_MS) return unsampled;
    if (failingSinceMs !== null) return down(sampledMs + everyMs - failingSinceMs);
  } else if (lastOkMs === null) return isReplicas ? say`too few replicas` : say`no answer yet`;
  else if (failingSinceMs !== null) return down(nowMs - lastOkMs);
  else if (nowMs - lastOkMs > outageThresholdMs(everyMs) + REPORTING_DELAY_MS)
    return isReplicas || skippedMs > sampledMs ? unsampled : say`waiting for an answer`;
  if (isReplicas)
    return longestMs > 0
      ? say`replicas ready; too few were ready for ${formatDuration(longestMs)}`
      : say`replicas ready`;
  const failing = [...latest.values()].filter(({ ok }) => !ok).length;
  if (failing > 0)
    return longestMs > 0
      ? say`${latest.size - failing} of ${latest.size} up, was down for ${formatDuration(longestMs)}`
      : say`${failing} of ${latest.size} endpoints down`;
  return longestMs > 0 ? say`up, was down for ${formatDuration(longestMs)}` : say`up`;
}

function drawStrip({ cells }: ProbeState, first: number, length: number): string {
  let last = cells.get(Math.max(...[...cells.keys()].filter((at) => at < first)));
  return Array.from({ length }, (_, index) => {
    const own = cells.get(first + index);
    last = own ?? last;
    return glyph(
      own ?? (last !== undefined && last.untilMs > (first + index) * CELL_MS ? last : undefined),
    );
  }).join("");
}

/** Seconds before now, with a mark `faultAgo` cells from the right. */
function drawAxis(length: number, faultAgo: number | null): string {
  const start = `-${Math.round((length * CELL_MS) / 1000)}s`;
  const axis = `${start.padEnd(length - 1, "─")}0`;
  if (faultAgo === null || faultAgo >= length) return axis;
  const at = length - 1 - Math.max(0, faultAgo);
  const rule = at < start.length ? "0".padStart(length, "─") : axis;
  return `${rule.slice(0, at)}▲${rule.slice(at + 1)}`;
}

function glyph(cell: Cell | undefined): string {
  if (cell === undefined || cell.ok + cell.bad === 0) return "·";
  if (cell.bad === 0) return "█";
  return cell.ok === 0 ? "░" : "▒";
}
