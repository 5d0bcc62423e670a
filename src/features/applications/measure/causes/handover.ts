// Finds why a workload's requests failed as one pod took over from another. A rollout stops an old
// pod just as a new one is ready, so the kind of error and the preStop hook's length must tell
// which pod is to blame. `traits` are the workload's settings.

import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import { SAMPLE } from "../../../../core/probe.ts";
import { joinSentences } from "../../../../measure/fold/words.ts";
import type { Span } from "../../../../measure/spans.ts";
import { say, type Text } from "../../../../text/say.ts";
import { describeCheck } from "../../core/container-cures.ts";
import { blameOldRelease, type Cause } from "./cause.ts";
import { type FailedRequest, isCommon, isUnanswered, listBursts } from "./failed-requests.ts";
import type { Failure } from "./failure.ts";
import { mayBeSecondHand } from "./other-workloads.ts";
import {
  drainTimePatch,
  findServing,
  gracePatch,
  longerGraceS,
  PRE_STOP_S,
  pagePatch,
  readinessPatch,
} from "./patches.ts";
import { LAG_MS } from "./pod-events.ts";
import { warnOfSecondCopy } from "./state.ts";
import { explainUnreadyEndpoints } from "./unready-endpoints.ts";
import { findUselessHook } from "./useless-hook.ts";

const DRAIN_MS = PRE_STOP_S * 1000;
/** A node's late view of the endpoints fails requests for less than this. */
const MIN_WARM_UP_MS = 1500;

/**
 * Finds why requests failed although pods were ready: traffic that came too early, or a stop that
 * came too soon.
 */
export function explainHandover(failure: Failure): readonly Cause[] {
  const { type, traits, requests } = failure;
  if (type === undefined) return [];
  const isGraceful = type === "restart" || type === "eviction";
  const served = requests.filter(
    ({ pods }) => pods === "ready" || (pods === "unknown" && type !== "node"),
  );
  const own = { ...failure, requests: served };
  // Its pods' probes and hooks can't help, so they are not to blame.
  const ignored = explainUnreadyEndpoints(own);
  if (ignored.length > 0) return ignored;
  const early = findEarlyTraffic(own);
  const hook = isGraceful && early === null ? findUselessHook(own) : null;
  return [early, ...(isGraceful ? [findNoTimeToDrain(own), hook ?? findCutRequests(own)] : [])]
    .filter((cause) => cause !== null)
    .map((cause) => warnOfSecondCopy(cause, traits));
}

function findEarlyTraffic(failure: Failure): Cause | null {
  const { traits, manifest, path, requests } = failure;
  const { name, container, hasReadinessProbe } = traits;
  const isWarmingUp = hasWarmUp(failure);
  if (!hasReadinessProbe && (isWarmingUp || isCommon(requests, mayHaveMetClosedPort))) {
    const cause: Cause = {
      id: "no-readiness-probe",
      what: say`Likely cause: ${name} has no readiness probe, so new pods get requests before they can answer.`,
      advice: say`Add a readiness probe to container "${container}".`,
      patch: readinessPatch(traits, path),
    };
    return manifest.hasReadinessProbe ? blameOldRelease(cause) : cause;
  }
  return isWarmingUp ? explainEarlyReadiness(failure) : null;
}

function explainEarlyReadiness({ traits, manifest, path }: Failure): Cause {
  const { name, container } = traits;
  const cause: Cause = {
    id: "ready-too-early",
    what: say`Likely cause: new pods of ${name} pass their readiness probe before they can serve.`,
    advice: say`Make the probe of container "${container}" fail until real requests succeed.`,
    patch: "",
  };
  const [probe, newest] = [traits, manifest].map((each) => findServing(each)?.readinessProbe);
  if (probe === undefined || newest === undefined) return cause;
  if (probe.check === "tcpSocket" && newest.check !== "tcpSocket") return blameOldRelease(cause);
  return {
    ...cause,
    advice: say`Give the readinessProbe of container "${container}" a check that fails until real requests succeed, instead of ${describeCheck(newest)}.`,
    patch: newest.check === "tcpSocket" && path !== null ? pagePatch(manifest, path) : "",
  };
}

function mayHaveMetClosedPort(request: FailedRequest): boolean {
  const { error, pods, sinceArrivalMs, fromMs, toMs } = request;
  return (
    isUnanswered(request) &&
    (error === "refused" || (error === "gateway" && toMs - fromMs < LAG_MS)) &&
    (pods === "unknown" || Number.isFinite(sinceArrivalMs))
  );
}

/** Whether failures began as a new pod got ready, lasted a while, and ended by themselves. */
function hasWarmUp(failure: Failure): boolean {
  const { traits, requests } = failure;
  if (requests.some(({ isAtEnd }) => isAtEnd)) return false;
  const isOwn = !mayBeSecondHand(failure);
  // A kept connection stays with its old pod.
  const fresh = requests.filter(({ placed }) => placed.connection !== "kept");
  const suspects = fresh.filter((request) => {
    if (request.error === "answer" || request.error === "other")
      return isOwn && request.code !== SAMPLE.dns;
    const mayHaveStopped = request.terminations.some((span) =>
      isAfterSigterm(request, span, traits),
    );
    return request.error === "refused" && mayHaveMetClosedPort(request) && !mayHaveStopped;
  });
  // One request that is slow to fail doesn't make a lasting failure.
  return listBursts(suspects.map(({ fromMs }) => ({ fromMs, toMs: fromMs }))).some(
    ({ fromMs, toMs }) =>
      toMs - fromMs >= MIN_WARM_UP_MS &&
      suspects.some((first) => first.fromMs === fromMs && first.sinceArrivalMs <= 1.5 * LAG_MS),
  );
}

function isAfterSigterm(
  { toMs }: Span,
  termination: Span,
  { preStopS = 0 }: WorkloadTraits,
): boolean {
  return toMs >= termination.fromMs + preStopS * 1000 - LAG_MS;
}

/** Whether a pod has a preStop hook, and a grace period that is long enough for it. */
export function hasTimeToDrain({ hasPreStop, gracePeriodS }: WorkloadTraits): boolean {
  return hasPreStop && gracePeriodS >= PRE_STOP_S;
}

function findNoTimeToDrain({ traits, manifest, requests }: Failure): Cause | null {
  const { name, hasPreStop, hasReadinessProbe, gracePeriodS } = traits;
  const metStoppedPod = (request: FailedRequest): boolean => {
    // A pod that lingered may have served on, while a new one refused.
    const isAmbiguous = !hasReadinessProbe && mayHaveMetClosedPort(request);
    return request.terminations.some(
      ({ fromMs, toMs }) =>
        request.fromMs <= fromMs + DRAIN_MS && (!isAmbiguous || toMs - fromMs <= DRAIN_MS),
    );
  };
  const isSeen = isCommon(
    requests,
    (each) => isUnanswered(each) && (each.pods === "unknown" || metStoppedPod(each)),
  );
  if (hasTimeToDrain(traits) || !isSeen) return null;
  const cause: Cause = {
    id: "no-time-to-drain",
    what: hasPreStop
      ? say`Likely cause: ${name} has no time to drain, because its pods are killed after ${gracePeriodS} s.`
      : say`Likely cause: ${name} has no time to drain, so it stops while nodes still send it requests.`,
    advice: manifest.hasPreStop
      ? adviseLongerGrace(manifest)
      : say`Let container "${manifest.container}" wait ${PRE_STOP_S} s in a preStop hook.`,
    patch: drainTimePatch(manifest),
  };
  return hasTimeToDrain(manifest) ? blameOldRelease(cause) : cause;
}

function adviseLongerGrace(traits: WorkloadTraits): Text {
  return say`Raise terminationGracePeriodSeconds from ${traits.gracePeriodS} to ${longerGraceS(traits)}.`;
}

function findCutRequests(failure: Failure): Cause | null {
  const { traits, requests } = failure;
  const { name, gracePeriodS, hasReadinessProbe } = traits;
  const isCutAt = (matches: (request: FailedRequest, termination: Span) => boolean): boolean =>
    isCommon(requests, (request) => {
      const isProxied =
        request.code === SAMPLE.status502 && request.error === "gateway" && hasReadinessProbe;
      return (
        (request.error === "cut" || isProxied) &&
        request.terminations.some((span) => matches(request, span))
      );
    });
  const isAtKill = ({ toMs }: Span, span: Span): boolean => {
    const killMs = span.fromMs + gracePeriodS * 1000;
    return Math.abs(toMs - killMs) <= LAG_MS + 500 && span.toMs >= killMs - LAG_MS / 2;
  };
  if (isCutAt(isAtKill)) return gracePeriodS < PRE_STOP_S ? null : explainKill(failure);
  // Without a hook, quick requests are cut only because nodes still send them.
  const isAtSigterm = (request: FailedRequest, span: Span): boolean =>
    isAfterSigterm(request, span, traits) &&
    (hasTimeToDrain(traits) || request.placed.slowPageMs !== undefined);
  if (!isCutAt(isAtSigterm)) return null;
  return {
    id: "cut-at-sigterm",
    what: say`Likely cause: ${name} cuts requests in flight when it gets SIGTERM.`,
    advice: say`Make it finish them and close its connections before it exits.`,
    patch: "",
  };
}

function explainKill({ traits, manifest, requests }: Failure): Cause {
  const { name, gracePeriodS, preStopS = 0 } = traits;
  const cause: Cause = {
    id: "killed-while-serving",
    what: say`Likely cause: pods of ${name} were still serving when their grace period of ${gracePeriodS} s ended.`,
    advice: say`Make them finish their requests and close connections at SIGTERM.`,
    patch: "",
  };
  const slowestMs = Math.max(...new Set(requests.map(({ placed }) => placed.slowPageMs ?? 0)));
  const lacksTime = (each: WorkloadTraits): boolean =>
    (each.preStopS ?? 0) * 1000 + slowestMs + LAG_MS > each.gracePeriodS * 1000;
  // More time doesn't help a server that ignores SIGTERM.
  if (!lacksTime(traits)) return cause;
  if (!lacksTime(manifest)) return blameOldRelease(cause);
  const why =
    preStopS > 0
      ? say`That time includes the ${preStopS} s of the preStop hook.`
      : say`Its slowest requests need more time than that.`;
  return {
    ...cause,
    what: joinSentences(cause.what, why),
    advice: adviseLongerGrace(manifest),
    patch: gracePatch(manifest),
  };
}
