// Times outages while a run goes on, with the code that judges them afterwards.

import { isRawMeasurement, type RunEvent } from "../../core/records/event.ts";
import { traceCourse } from "../episodes.ts";
import { type Evidence, holdQuery, pickTimelines } from "../recovery.ts";
import { collectSeries } from "../series.ts";
import { roundMs } from "../timeline.ts";
import { collect } from "./collect.ts";
import { measureRun } from "./steps.ts";

const MIN_REFRESH_MS = 500;
/** Measuring reads every sample, so a long run is measured less often. */
const REFRESH_SHARE = 1 / 300;

export interface LiveOutages {
  readonly event: (event: RunEvent) => void;
  /** The longest outage of these probes that has ended since the latest fault; 0 if none has. */
  readonly longestMs: (probes: readonly string[]) => number;
}

export function liveOutages(): LiveOutages {
  let events: RunEvent[] = [];
  let samples = collectSeries([]);
  let measured: { readonly evidence: Evidence; readonly untilMs: number } | null = null;
  let nowMs = 0;
  return {
    event: (event) => {
      nowMs = event.atMs;
      if (event.type === "run.started") events = [];
      if (event.type === "probes.started") samples = collectSeries(event.data.rows);
      if (event.type === "samples") samples.add(event.data.row, event.data.shots);
      if (!isRawMeasurement(event)) events.push(event);
      if (
        nowMs > (measured?.untilMs ?? 0) ||
        event.type === "run.started" ||
        event.type === "probes.stopped"
      )
        measured = null;
    },
    longestMs: (probes) => {
      if (events[0]?.type !== "run.started") return 0;
      measured ??= {
        evidence: measureRun({ ...collect(events), series: samples.build(), endMs: nowMs })
          .evidence,
        untilMs: nowMs + Math.max(MIN_REFRESH_MS, nowMs * REFRESH_SHARE),
      };
      return findLongestMs(measured.evidence, probes);
    },
  };
}

function findLongestMs(evidence: Evidence, probes: readonly string[]): number {
  const window = evidence.windows.findLast(({ isFault }) => isFault);
  const { timelines } = pickTimelines(evidence, probes);
  if (window === undefined || timelines.length === 0) return 0;
  const query = {
    ...holdQuery(window, timelines, evidence),
    endMs: Math.min(window.untilMs, evidence.endMs),
  };
  const { episodes } = traceCourse(query, "seen");
  return roundMs(
    Math.max(0, ...episodes.map(({ lostAtMs, toMs }) => (toMs ?? lostAtMs) - lostAtMs)),
  );
}
