// Names the layer that a probe measures. Pod status is "replicas"; "service" is reserved for the
// application wherever that was probed.

import { isDataLedgerProbe } from "../core/data/data-ledger.ts";
import { isEtcdProbe, isReplicasProbe, probeTraits } from "../core/probe-traits.ts";
import { isApplicationProbe } from "../core/records/customers.ts";
import type { MeasuredSubject } from "../core/records/record.ts";
import { counted, say, type Text } from "../text/say.ts";
import { wasFailingAt } from "./credit/interventions.ts";
import { nameProbes } from "./fold/words.ts";
import { type Evidence, type FaultWindow, findRecovery, pickTimelines } from "./recovery.ts";
import { mergeSpans, overlapMs } from "./spans.ts";
import type { Timeline } from "./timeline.ts";

/** From the customers inwards. */
export const LAYERS = ["application", "replicas", "api", "other"] as const;
export type Layer = (typeof LAYERS)[number];

export function classifyProbe(type: string): Layer {
  const { measures } = probeTraits(type);
  return LAYERS.find((layer) => layer === measures) ?? "other";
}

export function layerTimelines({ timelines }: Evidence, layer: Layer): readonly Timeline[] {
  return [...timelines.values()].filter(({ series }) => classifyProbe(series.type) === layer);
}

/** Application timelines, except those that never succeeded and so measured nothing. */
export function applicationTimelines(evidence: Evidence): readonly Timeline[] {
  return layerTimelines(evidence, "application").filter(
    ({ acksMs, failedDueMs }) => acksMs.length > 0 || failedDueMs.length === 0,
  );
}

export interface Measurer {
  /** Absent if the result may be called service. */
  readonly subject?: MeasuredSubject;
  /** By the names that sentences give them. */
  readonly probes: readonly string[];
  /** Set if several parts of the control plane were interrupted, and nothing else was. */
  readonly isControlPlane?: true;
}

/**
 * The probes that determine the combined recovery time: the interrupted ones, or all if none was
 * interrupted.
 */
export function findMeasurer(
  window: FaultWindow,
  probes: readonly string[],
  evidence: Evidence,
): Measurer {
  const { timelines } = pickTimelines(evidence, probes);
  const isInterrupted = ({ series }: Timeline): boolean =>
    !findRecovery("serviceRestored", window, [series.probe], evidence).unseen;
  const interrupted = timelines.filter(isInterrupted);
  const deciding = interrupted.length > 0 ? interrupted : timelines;
  const isControlPlane =
    interrupted.length > 2 && interrupted.every(({ series }) => isControlPlaneProbe(series.type));
  const named = {
    probes: nameProbes(deciding, evidence),
    ...(isControlPlane && { isControlPlane }),
  };
  const layers = new Set(deciding.map(({ series }) => classifyProbe(series.type)));
  const isOnly = (layer: Layer): boolean => layers.size === 1 && layers.has(layer);
  const application = applicationTimelines(evidence);
  if (isOnly("replicas")) return { ...named, subject: "replicas" };
  if (
    isOnly("api") &&
    (leavesOutFailingApi(timelines, window, evidence) ||
      leavesOutSlowerApi(probes, window, evidence))
  )
    return { ...named, subject: "probes" };
  if (application.length > 0 || layerTimelines(evidence, "replicas").length > 0) {
    if (isOnly("api")) return { ...named, subject: "api" };
    const isService =
      application.length === 0
        ? !layers.has("replicas")
        : application.every((each) => timelines.includes(each)) &&
          (interrupted.length === 0 || isOnly("application"));
    if (!isService) return { ...named, subject: "probes" };
  }
  // Beside a probed API, etcd's own time is not the service's.
  const isBelowApi =
    timelines.every(({ series }) => isEtcdProbe(series.type)) &&
    layerTimelines(evidence, "api").length > 0;
  return isBelowApi || interrupted.some((each) => failuresWithApi(each, evidence) > 0)
    ? { ...named, subject: "probes" }
    : named;
}

/** A probe of the team's own, such as a command, has no subject. */
function isControlPlaneProbe(type: string): boolean {
  const { measures, subject } = probeTraits(type);
  return subject !== undefined && (measures === "api" || measures === "other");
}

/** A page must not give the service two recovery times. */
function leavesOutSlowerApi(
  probes: readonly string[],
  window: FaultWindow,
  evidence: Evidence,
): boolean {
  const all = layerTimelines(evidence, "api").map(({ series }) => series.probe);
  const own = findRecovery("serviceRestored", window, probes, evidence).bounds;
  const { bounds, unseen } = findRecovery("serviceRestored", window, all, evidence);
  return own !== null && bounds !== null && !unseen && bounds.lowMs > own.highMs;
}

/** Kept connections may work again while new ones still reach a dead server. */
function leavesOutFailingApi(
  judged: readonly Timeline[],
  { faultAtMs, goal, repairsAtMs }: FaultWindow,
  evidence: Evidence,
): boolean {
  const [repairAtMs] = repairsAtMs;
  if (goal !== "survive" || repairAtMs === undefined) return false;
  return layerTimelines(evidence, "api").some(
    (each) => !judged.includes(each) && wasFailingAt(each, faultAtMs, repairAtMs),
  );
}

/** A sentence for each probe that may have failed only because it is routed through the API. */
export function apiDetours(evidence: Evidence): readonly Text[] {
  return [...evidence.timelines.values()].flatMap((timeline) => {
    const failed = failuresWithApi(timeline, evidence);
    const { probe, type, lostToApi } = timeline.series;
    if (isReplicasProbe(type)) return [];
    if (lostToApi !== undefined)
      return say`Probe "${probe}" goes through the API, so it was not sampled while the API was down (${counted(lostToApi, "request")}). Use a "service" probe to measure from inside the cluster.`;
    if (failed === 0) return [];
    return probeTraits(type).apiDetour === "proxy"
      ? say`${counted(failed, "request")} from probe "${probe}" failed while the API was down. That probe goes through the API, so this says nothing about your application.`
      : say`${counted(failed, "write")} from probe "${probe}" failed while the API was down. If the probe connects through port forwarding, which needs the API, your database may still have been up.`;
  });
}

function failuresWithApi(
  { series: { type, deadlineMs }, failedDueMs }: Timeline,
  evidence: Evidence,
): number {
  if (probeTraits(type).apiDetour === undefined) return 0;
  const down = mergeSpans(
    layerTimelines(evidence, "api").flatMap(({ outages, untilMs }) =>
      outages.map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs ?? untilMs })),
    ),
  );
  return failedDueMs.filter((dueMs) => overlapMs(down, dueMs, dueMs + deadlineMs) > 0).length;
}

/** Whether any probe sent requests to the user's workloads, by any route. */
export function reachedApplication({ timelines }: Evidence): boolean {
  return [...timelines.values()].some(
    ({ series: { type } }) =>
      isApplicationProbe(type) ||
      probeTraits(type).apiDetour === "proxy" ||
      isDataLedgerProbe(type),
  );
}
