// Names the likely causes of a workload's failure in a drill, and the evidence for them. It gathers
// the run's pod changes and failed requests, and applies the rules in `causes/` to them.

import type { Disruption } from "../../../core/application/disruption.ts";
import { opFacts } from "../../../core/operations/index.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import type { Evidence } from "../../../measure/recovery.ts";
import type { WorkloadWatched } from "../core/records.ts";
import type { Cause } from "./causes/cause.ts";
import { explainCrashes } from "./causes/crashes.ts";
import { findDownDependencies } from "./causes/dependencies.ts";
import {
  type AskedSeries,
  listBursts,
  listFailedRequests,
  type PodTimes,
} from "./causes/failed-requests.ts";
import type { Course, Failure } from "./causes/failure.ts";
import { explainHandover } from "./causes/handover.ts";
import { dropPassingCauses } from "./causes/lasting.ts";
import { explainLostSession } from "./causes/lost-session.ts";
import { findManifest } from "./causes/manifest.ts";
import { listObservations } from "./causes/observations.ts";
import { explainByOthers, explainRoutes } from "./causes/other-workloads.ts";
import { explainLostQuorum, explainOutage } from "./causes/outages.ts";
import {
  LAG_MS,
  listArrivals,
  listDropouts,
  listTerminations,
  wasKilledByFault,
} from "./causes/pod-events.ts";
import { explainLooseBudget, fitToSettings } from "./causes/present-settings.ts";
import { explainShortOfCpu } from "./causes/short-of-cpu.ts";
import type { JudgedWorkload } from "./judged-workload.ts";
import { listSpansWithoutReadyPod, type PodPhase, readPodHistory } from "./pod-history.ts";
import { explainRelease } from "./release/explain-release.ts";
import { listReleaseSteps } from "./release/release-steps.ts";

export interface FailedWorkload {
  readonly watched: WorkloadWatched;
  /** What the fault did to its pods, such as an eviction. Undefined if no fault reached them. */
  readonly disruption: Disruption | undefined;
  /** Its pods could not be evicted or replaced. */
  readonly isStuck: boolean;
  readonly hasFailedRequests: boolean;
}

type Journaled = Pick<Collected, "entries">;
type Measured = Pick<Evidence, "windows" | "placed" | "timelines">;

/**
 * Returns the likely causes of a workload's failure, the likeliest first, and the evidence for
 * them.
 */
export function explainFailure(
  failed: FailedWorkload,
  collected: Journaled,
  evidence: Measured,
): Pick<JudgedWorkload, "causes" | "evidence" | "failedForMs"> {
  const failure = readFailure(failed, collected, evidence);
  // Requests that failed within their limit, and then recovered, need no fix.
  const blamesRequests =
    failed.hasFailedRequests || failure.requests.some(({ isAtEnd }) => isAtEnd);
  const toExplain = blamesRequests ? failure : { ...failure, requests: [] };
  const steps = listReleaseSteps(collected);
  // No replica, spread or hook would have kept a store up whose pods were all killed.
  const explain = failed.disruption?.isWholeStore ? explainCrashes : listCauses;
  const found = steps.length === 0 ? explain(toExplain) : explainRelease(toExplain, steps, explain);
  // A hang explains far more failures than a handover in the same drill.
  const causes = found.toSorted((a, b) => (b.outlastedMs ?? 0) - (a.outlastedMs ?? 0));
  const failedForMs = listBursts(failure.requests).reduce(
    (sum, { fromMs, toMs }) => sum + toMs - fromMs,
    0,
  );
  return {
    causes: causes.length > 0 ? causes : explainShortOfCpu(toExplain, collected),
    failedForMs: Math.round(failedForMs),
    ...(failure.history.length > 0 && { evidence: listObservations(failure) }),
  };
}

function listCauses(failure: Failure): readonly Cause[] {
  const session = explainLostSession(failure);
  const routes = explainRoutes({ ...failure, requests: session.rest });
  const own = { ...failure, requests: routes.rest };
  const { blamed, explained } = findDownDependencies(own);
  // The manifest is only asked about the requests that no dependency explains.
  const rest = { ...own, requests: own.requests.filter((request) => !explained.has(request)) };
  const byOthers = explainByOthers(own, blamed);
  const seen = [...explainCrashes(own), ...explainOutage(rest), ...explainLooseBudget(rest)];
  const withoutPod = rest.requests.filter(({ pods }) => pods === "none");
  // The time in which the fault itself had taken all of its pods is no guess, and may weigh more.
  const isMainlyOthers =
    blamed.length > 0 &&
    explained.size >= withoutPod.length &&
    !seen.some(({ id }) => id === "blocking-budget");
  const causes = [
    // A store without its quorum fails its probes too, so this comes first.
    ...explainLostQuorum(own),
    ...(isMainlyOthers ? [...byOthers, ...seen] : [...seen, ...byOthers]),
    ...explainHandover(rest),
    ...session.causes,
    ...routes.causes,
  ];
  return dropPassingCauses(causes, failure).map((cause) => fitToSettings(cause, failure));
}

function readFailure(
  { watched, disruption, isStuck }: FailedWorkload,
  { entries }: Journaled,
  evidence: Measured,
): Failure {
  const { name } = watched.traits;
  // The fault may have spared this workload, and killed the pods of one that it needs.
  const disruptions = [disruption ?? [], listDisruptions({ entries })].flat();
  const fault = evidence.windows.find(({ isFault }) => isFault);
  const faultAtMs = fault?.buildUpAtMs ?? fault?.faultAtMs ?? 0;
  const readCourse = ({ traits, probes }: WorkloadWatched): Course => {
    const history = readPodHistory({ entries }, traits.name);
    const times = readPodTimes(history, disruptions, faultAtMs);
    const requests = listFailedRequests(listAsked(probes, evidence), times, faultAtMs);
    return {
      traits,
      history,
      outages: times?.outages ?? [],
      stalls: times?.stalls ?? [],
      requests,
    };
  };
  const diagnoses = entries.flatMap(({ type, data }) =>
    type === "workload.diagnosed" && data.workload === name ? data.pods : [],
  );
  const steps = listReleaseSteps({ entries });
  const manifest = findManifest(watched.traits, steps, diagnoses);
  return {
    ...readCourse(watched),
    limits: watched.limits,
    // The pods that arrive decide whether requests come too early.
    traits: {
      ...watched.traits,
      ...(steps.length === 0 && { hasReadinessProbe: manifest.hasReadinessProbe }),
    },
    initial: watched.traits,
    manifest,
    release: steps.at(-1)?.to,
    untilMs: Number.POSITIVE_INFINITY,
    type: disruption?.type,
    lostNodes: disruption?.type === "node" ? (disruption.nodes ?? []) : [],
    faultAtMs,
    path: findPath(listAsked(watched.probes, evidence)),
    isStuck,
    isCrashLooping: entries.some(
      ({ type, data }) =>
        type === "workload.settled" && data.workload === name && data.status === "crash-looping",
    ),
    diagnoses,
    probeErrors: entries.flatMap(({ type, data }) => (type === "probe.error" ? [data] : [])),
    others: entries.flatMap(({ type, data }) =>
      type === "workload.watched" && data.traits.name !== name && data.role !== undefined
        ? [readCourse(data)]
        : [],
    ),
  };
}

function listDisruptions({ entries }: Journaled): readonly Disruption[] {
  return entries.flatMap(({ type, data }) =>
    type === "act" && data.ok && data.phase === "break"
      ? (opFacts(data.op).disrupts?.(data.op, data.evidence) ?? [])
      : [],
  );
}

function readPodTimes(
  history: readonly PodPhase[],
  disruptions: readonly Disruption[],
  faultAtMs: number,
): PodTimes | null {
  if (history.length === 0) return null;
  const killed = history.filter((phase) =>
    disruptions.some((each) => wasKilledByFault(phase, each, faultAtMs)),
  );
  const actual = history.map((phase) =>
    killed.includes(phase) ? { ...phase, untilMs: faultAtMs } : phase,
  );
  // A workload that was down all along explains nothing that began with the fault.
  const outages = listSpansWithoutReadyPod(actual).filter(
    ({ fromMs }) => fromMs > (history[0]?.atMs ?? 0),
  );
  // Of many kills, the API may report the first before the fault counts as injected.
  const aimedAt = history.filter((phase) =>
    disruptions.some((each) => wasKilledByFault({ ...phase, untilMs: Infinity }, each, faultAtMs)),
  );
  const dropoutsMs = listDropouts(history, aimedAt);
  return {
    outages,
    stalls: outages.filter(({ fromMs }) =>
      dropoutsMs.some((atMs) => atMs <= fromMs && atMs >= fromMs - LAG_MS),
    ),
    deaths: killed.map(({ untilMs }) => ({ fromMs: faultAtMs, toMs: untilMs })),
    terminations: listTerminations(history),
    arrivalsMs: listArrivals(history, faultAtMs),
  };
}

function listAsked(probes: readonly string[], evidence: Measured): readonly AskedSeries[] {
  return evidence.placed.flatMap((placed) => {
    const series = evidence.timelines.get(placed.probe)?.series;
    return series !== undefined && probes.includes(placed.probe) ? [{ placed, series }] : [];
  });
}

/**
 * Picks a page for a readiness probe. A route may rewrite its path, and a slow page would keep
 * every pod unready, so neither counts.
 */
function findPath(asked: readonly AskedSeries[]): string | null {
  const paths = asked
    .filter(({ placed }) => placed.route === undefined && placed.slowPageMs === undefined)
    .flatMap(({ placed }) => (placed.protocol === "http" ? (placed.pagePath ?? []) : []));
  return paths[0] ?? null;
}
