// Customer impact: for each application probe, the share of requests that failed, when and why.

import { SAMPLE } from "../core/probe.ts";
import type { ProbePlaced } from "../core/records/customers.ts";
import type { CustomerOutage, CustomerView, RequestBucket } from "../core/records/record.ts";
import { sentence } from "../text/layout.ts";
import { counted, say, type Text } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { tallyRequests } from "./availability.ts";
import { countFailures, listReasons } from "./failure-reasons.ts";
import { faultText } from "./fold/fault-text.ts";
import { findFirstAsker, findOwnSubject, shareText } from "./fold/words.ts";
import { applicationTimelines, layerTimelines } from "./layers.ts";
import { chanceMs } from "./partial-outage.ts";
import { type Evidence, type FaultWindow, findRecovery } from "./recovery.ts";
import { codesBetween, type Series, samplesBetween } from "./series.ts";
import type { Span } from "./spans.ts";
import { outageThresholdMs } from "./threshold.ts";
import { roundMs, type Timeline } from "./timeline.ts";

const MAX_BUCKETS = 120;
/** With fewer samples, a bucket's failure rate jumps between 0 and 100 %. */
const MIN_BUCKET_SAMPLES = 10;
/** At a failure rate of one third, this many successes in a row have a chance of 1 in 3,000. */
const MIN_QUIET_SAMPLES = 20;
const MAX_SENTENCES = 3;

const CONNECTION_TEXT = {
  new: say`new connections`,
  kept: say`kept connections`,
  mixed: say`new and kept connections`,
};

export function viewCustomers(evidence: Evidence): readonly CustomerView<Text>[] {
  return applicationTimelines(evidence).map((timeline) => {
    const { series } = timeline;
    const placed = evidence.placed.find(({ probe }) => probe === series.probe);
    const bucketMs =
      series.everyMs * Math.max(MIN_BUCKET_SAMPLES, Math.ceil(series.count / MAX_BUCKETS));
    const first = evidence.windows.find(({ isFault }) => isFault);
    const since = first && tallyRequests(series, first.faultAtMs, Number.POSITIVE_INFINITY);
    return {
      probe: series.probe,
      ...(placed && {
        subject: placed.subject,
        request: placed.request,
        connection: placed.connection,
      }),
      bucketMs,
      buckets: bucketRequests(timeline, bucketMs),
      ...(since && { sinceFault: { ok: since.ok, failed: since.failed } }),
      // Failed requests count even if the fault was not confirmed.
      outages: evidence.windows
        .filter(({ isFault }) => isFault)
        .flatMap((window) => findOutage(timeline, window, evidence, placed) ?? []),
    };
  });
}

export interface CustomerSummary {
  /** Worst first; empty if nothing was sampled after a confirmed fault. */
  readonly sentences: readonly Text[];
  readonly hasFailures: boolean;
}

export function summarizeCustomers(
  views: readonly CustomerView<Text>[],
  evidence: Evidence,
): CustomerSummary {
  const ranked = views
    .flatMap(({ probe, outages }) => {
      const request = findFirstAsker(probe, evidence);
      return outages.map((outage) => ({ outage, event: `${request} ${outage.step}` }));
    })
    .toSorted((a, b) => outageImpact(b.outage) - outageImpact(a.outage));
  // One outage that several nodes saw is told once, as the worst of them saw it.
  const [worst, ...others] = [...Map.groupBy(ranked, ({ event }) => event).values()].flatMap(
    ([first]) => first?.outage ?? [],
  );
  if (worst === undefined) return { sentences: describeNoFailures(evidence), hasFailures: false };
  const further = others.slice(0, MAX_SENTENCES - 1).map(({ summary }) => summary);
  const noticed =
    worst.noticedAfterMs === undefined ? [] : [sentence(noticedText(worst.noticedAfterMs))];
  return { sentences: [worst.summary, ...noticed, ...further], hasFailures: true };
}

export function noticedText(afterMs: number | null): Text {
  return afterMs === null
    ? say`Kubernetes reported the watched replicas as ready while requests failed`
    : say`Kubernetes noticed the problem ${formatDuration(afterMs)} after the first failed request`;
}

/**
 * Duration of a full outage that would fail as many requests, which makes probes with different
 * rates comparable.
 */
export function outageImpact({ failed, sampled, fromMs, toMs }: CustomerOutage<unknown>): number {
  return (failed / sampled) * (toMs - fromMs);
}

function confirmedFaults({ windows }: Evidence): readonly FaultWindow[] {
  return windows.filter(({ isFault, effectProved }) => isFault && effectProved);
}

function bucketRequests({ series, untilMs }: Timeline, bucketMs: number): readonly RequestBucket[] {
  return Array.from({ length: Math.ceil((untilMs - series.t0Ms) / bucketMs) }, (_, index) => {
    // Edges lie between two samples, so that rounding moves none into the next bucket.
    const fromMs = series.t0Ms + index * bucketMs;
    const edges = [fromMs - series.everyMs / 2, fromMs + bucketMs - series.everyMs / 2] as const;
    const { ok, notSampled } = tallyRequests(series, ...edges);
    return { fromMs: roundMs(fromMs), ok, notSampled, failuresBy: countFailures(series, ...edges) };
  });
}

/** Starts early, because a request interrupted by a fault was sent just before it. */
function blamedSpan(
  { everyMs, clockErrorMs = 0 }: Series,
  { faultAtMs, untilMs }: FaultWindow,
): Span {
  return { fromMs: faultAtMs - everyMs - clockErrorMs, toMs: untilMs - everyMs - clockErrorMs };
}

/**
 * The stretch with the most failures. Failures long before or after it would only dilute its share.
 */
function worstStretch(
  { series, failedDueMs }: Timeline,
  blamed: Span,
  quietMs: number,
): Span | undefined {
  const stretches: { fromMs: number; toMs: number; failures: number }[] = [];
  for (const dueMs of failedDueMs.filter((ms) => ms >= blamed.fromMs && ms < blamed.toMs)) {
    const last = stretches.at(-1);
    const toMs = dueMs + series.everyMs;
    if (last === undefined || dueMs - last.toMs >= quietMs)
      stretches.push({ fromMs: dueMs, toMs, failures: 1 });
    else Object.assign(last, { toMs, failures: last.failures + 1 });
  }
  return stretches.toSorted((a, b) => b.failures - a.failures)[0];
}

function findOutage(
  timeline: Timeline,
  window: FaultWindow,
  evidence: Evidence,
  placed?: ProbePlaced,
): CustomerOutage<Text> | null {
  const { series } = timeline;
  const blamed = blamedSpan(series, window);
  const stretch = worstStretch(
    timeline,
    blamed,
    Math.max(
      evidence.recoveredForMs,
      MIN_QUIET_SAMPLES * series.everyMs,
      chanceMs([timeline], blamed),
    ),
  );
  if (stretch === undefined) return null;
  const edges = [stretch.fromMs - series.everyMs / 2, stretch.toMs - series.everyMs / 2] as const;
  const { ok, failed } = tallyRequests(series, ...edges);
  if (failed === 0) return null;
  const failuresBy = countFailures(series, ...edges);
  const { bounds, status, longest } = findRecovery(
    "serviceRestored",
    window,
    [series.probe],
    evidence,
  );
  const lastedMs = stretch.toMs - stretch.fromMs;
  // Reuse the recovery time if it covers the same stretch, so that one outage has one duration.
  const isSame =
    bounds !== null && Math.abs(bounds.valueMs - lastedMs) <= outageThresholdMs(series.everyMs);
  const lasted = formatDuration(isSame ? bounds.valueMs : lastedMs);
  const isUnknownAfter = tallyRequests(series, edges[1], edges[1] + series.everyMs).notSampled > 0;
  const time = status === "notRestored" || isUnknownAfter ? say`at least ${lasted}` : lasted;
  const [to, share, fault] = [
    nameSubject(series.probe, evidence),
    shareText(failed / (ok + failed)),
    faultText(window),
  ];
  const delayMs = isSame ? (longest?.afterFaultMs ?? 0) : stretch.fromMs - window.faultAtMs;
  const maxDelayMs = isSame
    ? evidence.recoveredForMs
    : Math.min(evidence.recoveredForMs, outageThresholdMs(series.everyMs));
  const many =
    delayMs > maxDelayMs
      ? say`${share} of requests to ${to} failed for ${time}, starting ${formatDuration(delayMs)} after ${fault}`
      : say`${share} of requests to ${to} failed for ${time} after ${fault}`;
  const what = failed === 1 ? say`1 request to ${to} failed after ${fault}` : many;
  const reasons = listReasons(failuresBy);
  const main =
    placed === undefined
      ? say`${what} (${reasons})`
      : say`${what} (${reasons}; on ${CONNECTION_TEXT[placed.connection]})`;
  const more = tallyRequests(series, blamed.fromMs, blamed.toMs).failed - failed;
  const noticedAfterMs = findNotice(stretch, window, evidence);
  return {
    step: window.stepId,
    fromMs: roundMs(stretch.fromMs),
    toMs: roundMs(stretch.toMs),
    failed,
    sampled: ok + failed,
    failuresBy,
    ...(noticedAfterMs === undefined ? {} : { noticedAfterMs }),
    summary: sentence(
      more > 0 ? say`${main}; at other times, ${more} more of the requests failed` : main,
    ),
  };
}

/** Several probes may target one Service, with different paths or from different zones. */
function nameSubject(probe: string, { placed }: Evidence): Text {
  const subject = placed.find((each) => each.probe === probe)?.subject;
  if (subject === undefined) return say`"${probe}"`;
  return findOwnSubject(probe, { placed }) ?? say`${subject} (${say`probe "${probe}"`})`;
}

/** See `noticedAfterMs`. Pod status that could not be read counts as neither ready nor missing. */
function findNotice(
  stretch: Span,
  window: FaultWindow,
  evidence: Evidence,
): number | null | undefined {
  const watched = layerTimelines(evidence, "replicas").map(({ series }) => series);
  const untilMs = Math.min(
    window.untilMs,
    stretch.toMs + Math.max(evidence.recoveredForMs, stretch.toMs - stretch.fromMs),
  );
  const firsts = watched.flatMap((series) => {
    const at = codesBetween(series, window.faultAtMs, untilMs).indexOf(SAMPLE.other);
    return at < 0
      ? []
      : series.t0Ms + (samplesBetween(series, window.faultAtMs, untilMs)[0] + at) * series.everyMs;
  });
  if (firsts.length > 0) {
    const afterMs = roundMs(Math.min(...firsts) - stretch.fromMs);
    return afterMs > Math.max(...watched.map(({ everyMs }) => outageThresholdMs(everyMs)))
      ? afterMs
      : undefined;
  }
  const during = watched.map((series) => codesBetween(series, stretch.fromMs, stretch.toMs));
  return during.length > 0 &&
    during.every((codes) => codes.length > 1 && codes.every((code) => code === SAMPLE.ok))
    ? null
    : undefined;
}

function describeNoFailures(evidence: Evidence): readonly Text[] {
  const [window] = confirmedFaults(evidence);
  if (window === undefined) return [];
  const counts = applicationTimelines(evidence).map(({ series }) => ({
    placed: evidence.placed.find(({ probe }) => probe === series.probe),
    ...tallyRequests(series, window.faultAtMs, Number.POSITIVE_INFINITY),
  }));
  const ok = counts.reduce((sum, each) => sum + each.ok, 0);
  if (ok === 0 || counts.some(({ failed }) => failed > 0)) return [];
  const [subject, ...subjects] = new Set(counts.map(({ placed }) => placed?.subject));
  const [connection, ...connections] = new Set(counts.map(({ placed }) => placed?.connection));
  const to = subject === undefined || subjects.length > 0 ? say`your application` : subject;
  const calm = say`none of ${counted(ok, "request")} to ${to} failed`;
  return [
    sentence(
      connection === undefined || connections.length > 0
        ? calm
        : say`${calm} (on ${CONNECTION_TEXT[connection]})`,
    ),
  ];
}
