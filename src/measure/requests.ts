// Objectives that count requests: availability, failed requests, latency.

import type { ObjectiveSpec, RequestThreshold } from "../core/objective.ts";
import { isReplicasProbe } from "../core/probe-traits.ts";
import { isApplicationProbe } from "../core/records/customers.ts";
import { sentence } from "../text/layout.ts";
import { counted, say, type Text } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import {
  type AvailabilityFinding,
  judgeAvailability,
  latencyPercentile,
  requestsNeeded,
  tallyRequests,
} from "./availability.ts";
import { holdFor } from "./findings/hold-for.ts";
import { faultText } from "./fold/fault-text.ts";
import { findOwnSubject, nameProbe, shareText, thresholdText } from "./fold/words.ts";
import { explainDoubt, type Judged, unmeasured } from "./judged.ts";
import {
  describeMissingSamples,
  type Evidence,
  type FaultWindow,
  heldTime,
  pickTimelines,
} from "./recovery.ts";
import { roundMs, type Timeline } from "./timeline.ts";

export interface RequestQuery {
  readonly spec: ObjectiveSpec;
  readonly promise: RequestThreshold;
  readonly window: FaultWindow;
  readonly evidence: Evidence;
}

export interface Shortfall {
  readonly why: Text;
  /**
   * Additional sampling time needed; 0 if the window is over, or if more requests failed than the
   * limit allows among those that it needs.
   */
  readonly waitMs: number;
}

export function judgeRequests(question: RequestQuery): Judged {
  const { spec, promise, evidence } = question;
  const { absent } = pickTimelines(evidence, spec.probes);
  if (absent.length > 0) return unmeasured(sentence(describeMissingSamples(absent)));
  const findings = rankFindings(question);
  const isMissed = (each: AvailabilityFinding): boolean =>
    promise.kind === "failed-requests"
      ? each.minFailed > promise.limit
      : each.highShare < goodShare(promise) && !isTolerable(each, promise);
  const found = findings.find(isMissed) ?? findings[0];
  if (found === undefined || found.share === null)
    return unmeasured(say`No request was sampled after the fault.`);
  const { fact, ...judged } = describeFinding(question, found, found.share);
  if (
    promise.kind === "failed-requests"
      ? found.maxFailed <= promise.limit
      : found.lowShare >= goodShare(promise) || isTolerable(found, promise)
  ) {
    const few = findShortfall(question);
    if (few === null) return { ...judged, verdict: "met", because: sentence(fact) };
    return {
      ...judged,
      ...explainDoubt(
        {
          what: say`${few.why}.`,
          advice: say`Probe more often, or keep the fault in place longer.`,
        },
        few.waitMs > 0 && Number.isFinite(heldTime(question.window))
          ? holdFor(question.window, heldTime(question.window) + 2 * few.waitMs)
          : { change: "nothing" },
      ),
    };
  }
  if (isMissed(found)) return { ...judged, verdict: "missed", because: sentence(fact) };
  const timingDoubt =
    promise.kind === "latency" && found.series.requests !== undefined
      ? say`${fact}. This is an upper bound, because only the slowest request of each interval is timed. For a more precise value, lower the probe's "every" setting`
      : say`${fact}; the probe's timing is too coarse to decide whether the limit was met`;
  const doubt =
    found.notSampled > 0
      ? say`${fact}; however, ${counted(found.notSampled, "request")} went unsampled, which is enough to change the verdict`
      : timingDoubt;
  return { ...judged, lostMs: found.lostMs, verdict: "inconclusive", because: sentence(doubt) };
}

/**
 * Whether a share is too low only because there are too few requests: one failure in 38 says
 * nothing about 99 %, which allows one in 100.
 */
function isTolerable(found: AvailabilityFinding, promise: RequestThreshold): boolean {
  const { failed, sampled, series } = found;
  if (series.isRetired === true) return false;
  return promise.kind !== "failed-requests" && failed === 1 && sampled < minRequests(promise);
}

/** A limit proves nothing unless there are enough requests to exceed it. */
export function minRequests(threshold: RequestThreshold): number {
  return threshold.kind === "failed-requests"
    ? threshold.limit + 1
    : requestsNeeded(goodShare(threshold));
}

/** Null unless there are too few requests to judge the objective. */
export function findShortfall(question: RequestQuery): Shortfall | null {
  const { spec, promise, window } = question;
  // A change can't be held longer, so its count is final however few requests it took.
  // So is that of a workload's own limit: the run has waited until the workload was steady.
  const isFinal = window.stays || spec.workload !== undefined;
  const needed = isFinal && promise.kind === "failed-requests" ? 1 : minRequests(promise);
  const short = rankFindings(question).filter(
    ({ sampled, series }) => sampled < needed && series.isRetired !== true,
  );
  const [first] = short;
  if (first === undefined) return null;
  const canWait =
    window.effectProved &&
    !Number.isFinite(countedUntilMs(spec, window)) &&
    short.every((each) => each.share === 1 || isTolerable(each, promise));
  const probe = nameProbe(first.series.probe, question.evidence);
  return {
    why:
      promise.kind === "availability"
        ? say`probe "${probe}" sent only ${counted(first.sampled, "request")}; measuring ${shareText(promise.atLeast)} availability takes at least ${needed}`
        : say`probe "${probe}" sent only ${counted(first.sampled, "request")}; checking ${thresholdText(promise)} takes at least ${needed}`,
    waitMs: canWait
      ? Math.max(...short.map(({ sampled, series }) => (needed - sampled) * series.everyMs))
      : 0,
  };
}

/** The fault, and the later ones whose requests are counted with it. */
export function describeCountedFaults(
  spec: ObjectiveSpec,
  window: FaultWindow,
  windows: readonly FaultWindow[],
): Text {
  const later = windows.filter(
    ({ isFault, faultAtMs }) =>
      isFault && faultAtMs > window.faultAtMs && faultAtMs < countedUntilMs(spec, window),
  ).length;
  return later === 0
    ? faultText(window)
    : say`${faultText(window)}, and ${counted(later, "later fault")}`;
}

/** Without a step of its own, an objective counts the whole run from the first fault on. */
function countedUntilMs(spec: ObjectiveSpec, window: FaultWindow): number {
  return spec.step === null ? Number.POSITIVE_INFINITY : window.untilMs;
}

function goodShare(threshold: Exclude<RequestThreshold, { kind: "failed-requests" }>): number {
  if (threshold.kind === "availability") return threshold.atLeast;
  return Number(
    (threshold.kind === "latency" ? threshold.percentile / 100 : 1 - threshold.atMost).toFixed(12),
  );
}

/** Worst first. */
function rankFindings(question: RequestQuery): readonly AvailabilityFinding[] {
  const { spec, promise, window } = question;
  const withinMs = promise.kind === "latency" ? promise.limitMs : undefined;
  const findings = judgeAvailability(
    countedTimelines(question),
    window.faultAtMs,
    countedUntilMs(spec, window),
    withinMs,
  ).filter(({ series, failed }) => series.isRetired !== true || failed > 0);
  return promise.kind === "failed-requests"
    ? findings.toSorted((a, b) => b.maxFailed - a.maxFailed)
    : findings;
}

/**
 * Pod status samples are not requests. Only availability counts them, for backward compatibility.
 */
export function countedTimelines({ spec, promise, evidence }: RequestQuery): readonly Timeline[] {
  const { timelines } = pickTimelines(evidence, spec.probes);
  if (promise.kind === "availability") return timelines;
  const application = timelines.filter(({ series }) => isApplicationProbe(series.type));
  if (spec.probes.length === 0 && (application.length > 0 || evidence.skipped.length > 0))
    return application;
  return timelines.filter(({ series }) => !isReplicasProbe(series.type));
}

/** Completes "3 requests …": by the Service, unless several probes ask it. */
function describeSource(probe: string, evidence: Evidence): Text {
  const subject = findOwnSubject(probe, evidence);
  return subject === null
    ? say`from probe "${nameProbe(probe, evidence)}"`
    : say`to ${subject}{@requests}`;
}

function describeFinding(
  { spec, promise, window, evidence }: RequestQuery,
  { series, sampled, failed, minFailed, maxFailed, lowShare, highShare }: AvailabilityFinding,
  share: number,
): Pick<Judged, "measured" | "measuredValue" | "bounds" | "subject"> & { readonly fact: Text } {
  const probe = nameProbe(series.probe, evidence);
  const source = describeSource(series.probe, evidence);
  const faults = describeCountedFaults(spec, window, evidence.windows);
  switch (promise.kind) {
    case "availability": {
      const limit = say`objective ${shareText(promise.atLeast)}`;
      const judged = { measured: shareText(share), measuredValue: share };
      if (isReplicasProbe(series.type)) {
        const fact = say`after ${faults}, "${probe}" had all replicas ready ${shareText(share)} of the time (${limit})`;
        return { ...judged, subject: "replicas", fact };
      }
      const fact = say`${shareText(share)} of ${counted(sampled, "request")} ${source} succeeded after ${faults} (${limit})`;
      return { ...judged, fact };
    }
    case "failed-requests":
      return {
        measured: say`${counted(failed, "request")}`,
        measuredValue: failed,
        bounds: { low: minFailed, high: maxFailed },
        fact: say`${failed} of ${counted(sampled, "request")} ${source} failed after ${faults} (${say`limit ${promise.limit}`})`,
      };
    case "failed-share": {
      const measured = shareText(failed / sampled);
      return {
        measured,
        measuredValue: failed / sampled,
        bounds: {
          low: Math.max(0, 1 - highShare - 1 / sampled),
          high: Math.min(1, 1 - lowShare + 1 / sampled),
        },
        fact: say`${measured} of ${counted(sampled, "request")} ${source} failed after ${faults} (${say`limit ${shareText(promise.atMost)}`})`,
      };
    }
    case "latency": {
      const tookMs = latencyPercentile(
        series,
        window.faultAtMs,
        countedUntilMs(spec, window),
        goodShare(promise),
      );
      const [name, limit] = [
        `p${promise.percentile}`,
        say`limit ${formatDuration(promise.limitMs)}`,
      ];
      if (tookMs === null) {
        // `failed` also counts answers that were merely slow.
        const unanswered = tallyRequests(
          series,
          window.faultAtMs,
          countedUntilMs(spec, window),
        ).failed;
        const fact = say`${unanswered} of ${counted(sampled, "request")} ${source} failed after ${faults}, too many for its ${name} latency (${limit})`;
        return {
          measured: say`${unanswered} of ${counted(sampled, "request")} failed`,
          measuredValue: null,
          fact,
        };
      }
      const measured = formatDuration(tookMs);
      const fact = say`the ${name} latency of "${probe}" was ${measured} over ${counted(sampled, "request")} after ${faults} (${limit})`;
      return { measured, measuredValue: roundMs(tookMs), fact };
    }
  }
}
