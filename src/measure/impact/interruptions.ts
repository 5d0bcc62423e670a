// Lists the interruptions after a fault, and who ended each. They are timed as objectives are, so
// the headline, the first screen and the timeline show the same figures.

import { isServiceRto } from "../../core/objective.ts";
import { opFacts } from "../../core/operations/index.ts";
import type { Ender, FaultImpact, Interruption } from "../../core/records/fault-impact.ts";
import { wasFailingAt } from "../credit/interventions.ts";
import { type Episode, traceCourse } from "../episodes.ts";
import type { Collected } from "../fold/collect.ts";
import { serviceProbes, timerUndoTime } from "../fold/steps.ts";
import { boundWindows } from "../objectives.ts";
import {
  type Evidence,
  type FaultWindow,
  findRecovery,
  holdQuery,
  pickTimelines,
} from "../recovery.ts";
import { firstIndex } from "../spans.ts";
import { roundMs, type Timeline } from "../timeline.ts";

/** A success within this share of an interruption, at its start, belongs to a request in flight. */
const IN_FLIGHT_SHARE = 0.05;

export type Traced = Omit<Interruption, "isService">;

interface Repair {
  readonly by: Ender;
  readonly atMs: number;
  readonly step?: string | undefined;
  /** It only removes the fault, so it gets the credit only if a probe was waiting for it. */
  readonly isUndo: boolean;
}

export function listImpacts(collected: Collected, evidence: Evidence): readonly FaultImpact[] {
  return evidence.windows
    .filter(({ isFault }) => isFault)
    .map((window) => ({
      step: window.stepId,
      interruptions: listInterruptions(window, collected, evidence),
    }));
}

/** A gap in one probe is listed once: as an objective timed it, or else the service, or itself. */
function listInterruptions(
  window: FaultWindow,
  collected: Collected,
  evidence: Evidence,
): readonly Interruption[] {
  const trace = (probes: readonly string[]): readonly Traced[] =>
    traceProbes(pickTimelines(evidence, probes).timelines, window, collected, evidence);
  const identify = ({ probe, toMs }: Traced): string => `${toMs} ${probe}`;
  const ofService = trace(serviceProbes(window, collected, evidence));
  const all = [
    ...collected.objectives
      .filter((spec) => isServiceRto(spec) && boundWindows(spec, evidence).includes(window))
      .flatMap(({ probes }) => trace(probes)),
    ...ofService,
    ...pickTimelines(evidence, []).timelines.flatMap((timeline) =>
      traceProbes([timeline], window, collected, evidence),
    ),
  ];
  const serviceIds = new Set(ofService.map(identify));
  const distinct = [...Map.groupBy(all, identify).values()]
    .flatMap((same) => same.slice(0, 1))
    .map((each) => ({ ...each, isService: serviceIds.has(identify(each)) }));
  return numberAcrossProbes(distinct.toSorted((a, b) => a.fromMs - b.fromMs));
}

/** A probe's first interruption is the fault's second if the others' had ended before it. */
function numberAcrossProbes(inOrder: readonly Interruption[]): readonly Interruption[] {
  let [ordinal, untilMs] = [0, -Infinity];
  return inOrder.map((each) => {
    if (each.fromMs > untilMs) ordinal += 1;
    untilMs = Math.max(untilMs, each.toMs ?? Infinity);
    return { ...each, ordinal: Math.max(ordinal, each.ordinal) };
  });
}

/** The interruptions of these probes together. */
export function traceProbes(
  all: readonly Timeline[],
  window: FaultWindow,
  collected: Collected,
  evidence: Evidence,
): readonly Traced[] {
  // A probe that never worked measured nothing.
  const timelines = all.filter(({ acksMs }) => acksMs.length > 0);
  if (timelines.length === 0) return [];
  const endMs = Math.min(
    window.untilMs,
    ...timelines.map(({ untilMs, acksMs }) => Math.max(untilMs, acksMs.at(-1) ?? 0)),
  );
  if (endMs <= window.faultAtMs) return [];
  const { episodes } = traceCourse({ ...holdQuery(window, timelines, evidence), endMs }, "seen");
  const repairs = listRepairs(window, collected);
  const isEndedBy = (episode: Episode, { atMs, isUndo }: Repair): boolean =>
    isUndo
      ? episodes.findLast(({ lostAtMs }) => lostAtMs <= atMs) === episode &&
        timelines.some((timeline) => wasFailingAt(timeline, window.faultAtMs, atMs))
      : atMs <= (episode.toMs ?? endMs);
  // The table gives an outage that never ended as a lower bound, which allows for sampling.
  const timeOpen = ({ lostAtMs }: Episode): number => {
    const probes = timelines.map(({ series }) => series.probe);
    const { status, atLeastMs } = findRecovery("serviceRestored", window, probes, evidence);
    return status === "notRestored" && episodes.length === 1 && atLeastMs > 0
      ? atLeastMs
      : endMs - lostAtMs;
  };
  return episodes.map((episode, index) => {
    const { probe, lostAtMs, toMs } = episode;
    const repair = toMs === null ? undefined : repairs.findLast((each) => isEndedBy(episode, each));
    return {
      probe,
      ordinal: index + 1,
      fromMs: roundMs(lostAtMs),
      toMs: toMs === null ? null : roundMs(toMs),
      durationMs: roundMs(toMs === null ? timeOpen(episode) : toMs - lostAtMs),
      ...(hadSuccess(episode, timelines, endMs) && { isIntermittent: true }),
      endedBy: toMs === null ? null : (repair?.by ?? "system"),
      ...(repair !== undefined && { repairAtMs: repair.atMs }),
      ...(repair?.step !== undefined && { repairStep: repair.step }),
    };
  });
}

function hadSuccess(
  { probe, lostAtMs, toMs }: Episode,
  timelines: readonly Timeline[],
  endMs: number,
): boolean {
  const untilMs = toMs ?? endMs;
  const fromMs = lostAtMs + IN_FLIGHT_SHARE * (untilMs - lostAtMs);
  const acksMs = timelines.find(({ series }) => series.probe === probe)?.acksMs ?? [];
  const next = acksMs[firstIndex(acksMs.length, (index) => (acksMs[index] ?? 0) > fromMs)];
  return next !== undefined && roundMs(next) < roundMs(untilMs);
}

/** All that ended a fault within this one's window, in time order. */
function listRepairs(window: FaultWindow, collected: Collected): readonly Repair[] {
  const step = collected.steps.find(({ id }) => id === window.stepId);
  const planned = window.interventions.map(({ by, atMs, step: owner }): Repair => {
    const isImprovised = collected.repairs.some(
      ({ repairFromMs, isDenied }) => repairFromMs === atMs && isDenied,
    );
    const isUndo = by === "undo";
    const undo = collected.steps.find(({ id }) => id === owner)?.intent?.undo ?? [];
    const isPrompted = isUndo && undo.some((op) => opFacts(op).role === "prompt");
    return { by: isImprovised || isPrompted ? "person" : by, atMs, step: owner, isUndo };
  });
  const early = step?.endedEarly?.expected === true ? undefined : step?.endedEarly?.atMs;
  const unplanned = (by: Ender, atMs: number | null | undefined): readonly Repair[] =>
    atMs == null ? [] : [{ by, atMs, isUndo: true }];
  return [
    ...planned,
    ...unplanned("unknown", early),
    ...unplanned("timer", step && timerUndoTime(step, collected)),
  ].toSorted((a, b) => a.atMs - b.atMs);
}
