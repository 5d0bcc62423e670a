// Finds when service recovered: no failed request and no pause above the noise threshold for a full
// hold window. A blip restarts the window. Everything is judged on acknowledgements; see
// timeline.ts.
import { SAMPLE } from "../core/probe.ts";
import type { Measured } from "../core/records/record.ts";
import { listNames } from "../text/lists.ts";
import { say, type Text } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { type Course, type Episode, type EpisodeQuery, traceCourse } from "./episodes.ts";
import { nameProbe, nameProbes, type ProbeNaming, quotedList } from "./fold/words.ts";
import { codesBetween, sparedAfterMs } from "./series.ts";
import { firstIndex, mergeSpans, overlapMs, type Span } from "./spans.ts";
import { outageThresholdMs } from "./threshold.ts";
import { lostTime, roundMs, type Timeline } from "./timeline.ts";

/** Maximum number of interruptions listed individually. */
const MAX_LISTED = 4;

export type HoldQuery = Omit<EpisodeQuery, "endMs"> &
  ProbeNaming & { readonly endsAtRollback?: true };

/** `lostMs` is the unsampled time after the fault if that limits the result, otherwise 0. */
export type HoldResult = { readonly lostMs: number } & HoldFinding;

type HoldFinding =
  | {
      readonly kind: "restored";
      /** From the fault to the last recovery. */
      readonly measured: Measured;
      /** Time of the last recovery. */
      readonly atMs: number;
      readonly longest: Interruption;
      readonly why: Text;
    }
  /** No pause above the noise threshold; `highMs` bounds what could have gone unseen. */
  | { readonly kind: "neverLost"; readonly measured: Measured; readonly why: Text }
  /**
   * No interruption was seen, but unsampled time could hide one, so only the bound `highMs` is
   * known.
   */
  | { readonly kind: "unclear"; readonly measured: Measured; readonly why: Text }
  /** Not recovered, or not for long enough; recovery took at least `atLeastMs`. */
  | {
      readonly kind: "notRestored";
      readonly atLeastMs: number;
      /** Service was up at the end, but not for a full hold window. */
      readonly backAtEnd: boolean;
      readonly why: Text;
    }
  | { readonly kind: "notMeasured"; readonly why: Text };

/** The longest of a fault's interruptions. */
export interface Interruption {
  readonly measured: Measured;
  /** Time of the fault, or of the outage's start if service had held first. */
  readonly fromMs: number;
  readonly isOnly: boolean;
}

interface HoldContext {
  readonly question: EpisodeQuery;
  /** Lower bound of the downtime. */
  readonly minMs: number;
  readonly unsampled: readonly Span[];
  readonly names: Text;
}

/**
 * Finds when all probes had recovered for good after a fault, and the longest interruption until
 * then. Unsampled time counts as down in `highMs`; if that leaves no upper bound, service is not
 * known to be restored.
 */
export function judgeHold(asked: HoldQuery): HoldResult {
  const { timelines, faultAtMs, holdMs, untilMs } = asked;
  const unmeasured = whyNotMeasured(asked);
  if (unmeasured !== null) return { kind: "notMeasured", ...unmeasured };
  const endMs = Math.min(
    untilMs,
    ...timelines.map((timeline) => Math.max(timeline.untilMs, timeline.acksMs.at(-1) ?? 0)),
  );
  const question: EpisodeQuery = { ...asked, endMs };
  const names = quotedList(nameProbes(timelines, asked));
  const minMs = minDowntime(question);
  const cut = describeCut(asked, endMs);
  const seen = traceCourse(question, "seen");
  const [first, last] = [seen.episodes[0], seen.episodes.at(-1)];
  if (last?.toMs === null) {
    const why = say`${names} began failing ${describeOffset(last.fromMs, faultAtMs)} and had not come back when ${cut} ${formatDuration(endMs - faultAtMs)} after the fault`;
    return { kind: "notRestored", atLeastMs: minMs, backAtEnd: false, lostMs: 0, why };
  }
  if (seen.ending !== "held") {
    if (first === undefined) {
      return {
        kind: "notMeasured",
        lostMs: 0,
        why: say`${cut} ${formatDuration(endMs - faultAtMs)} after the fault, too early to show that the service stayed up for the required ${formatDuration(holdMs)}`,
      };
    }
    const why = say`${names} came back ${describeOffset(first.toMs ?? endMs, faultAtMs)}, but ${cut} before the service had stayed up for the required ${formatDuration(holdMs)}`;
    return { kind: "notRestored", atLeastMs: minMs, backAtEnd: true, lostMs: 0, why };
  }
  const unsampled = mergeSpans(timelines.flatMap((timeline) => timeline.unsampled));
  return boundDowntime({ question, minMs, unsampled, names }, seen, traceCourse(question, "worst"));
}

/** Computes the worst-case downtime of a service that held in all samples. */
function boundDowntime(found: HoldContext, seen: Course, worst: Course): HoldResult {
  const { question, minMs, names } = found;
  const { faultAtMs, endMs, holdMs } = question;
  const lostMs = lostTime(question.timelines, faultAtMs, endMs);
  const lost = formatDuration(lostMs);
  const maxMs = maxDowntime(found, worst);
  if (seen.episodes.length === 0) {
    const { valueMs, highMs, resolutionMs } = longestPause(question);
    if (worst.ending !== "held")
      return {
        kind: "notMeasured",
        lostMs,
        why: say`no interruption of ${names} was seen, but gaps in sampling (${lost}) could hide an outage that was still going on when sampling ended`,
      };
    const measured: Measured = {
      valueMs,
      lowMs: 0,
      highMs: roundMs(Math.max(highMs, maxMs)),
      resolutionMs,
    };
    if (worst.episodes.length > 0)
      return {
        kind: "unclear",
        measured,
        lostMs,
        why: say`no interruption of ${names} was seen, but gaps in sampling could hide an outage of up to ${formatDuration(measured.highMs)}`,
      };
    return {
      kind: "neverLost",
      measured,
      lostMs: 0,
      why: say`${names} had no failed requests, and no gap between responses was longer than ${formatDuration(valueMs)}`,
    };
  }
  const longest = seen.episodes.toSorted(
    (a, b) => downtimeMs(b, endMs) + b.everyMs - (downtimeMs(a, endMs) + a.everyMs),
  )[0];
  if (longest === undefined) return { kind: "notMeasured", lostMs: 0, why: say`no outage` };
  const { lostAtMs, everyMs } = longest;
  const atMs = longest.toMs ?? endMs;
  if (worst.ending !== "held") {
    const why = say`${names} succeeded again ${describeOffset(atMs, faultAtMs)}, but may not have stayed up for ${formatDuration(holdMs)}: gaps in sampling after the fault total ${lost}`;
    return { kind: "notRestored", atLeastMs: minMs, backAtEnd: true, lostMs, why };
  }
  const valueMs = roundMs(atMs - lostAtMs);
  const measured = {
    valueMs,
    lowMs: minMs,
    highMs: roundMs(Math.max(valueMs + everyMs, maxMs)),
    resolutionMs: everyMs,
  };
  const last = seen.episodes.at(-1) ?? longest;
  const isOnly = last === longest && lostAtMs === faultAtMs;
  return {
    kind: "restored",
    measured: isOnly ? measured : lastReturn(found, last, worst),
    atMs: roundMs(last.toMs ?? endMs),
    longest: { measured, fromMs: lostAtMs, isOnly: seen.episodes.length === 1 },
    lostMs,
    why: whyRestored(found, seen.episodes),
  };
}

/**
 * Time from the fault to the end of the last interruption, which may extend into unsampled time
 * right after it.
 */
function lastReturn(
  { question, unsampled }: HoldContext,
  { lostAtMs, toMs, everyMs }: Episode,
  worst: Course,
): Measured {
  const { faultAtMs, endMs, timelines } = question;
  const atMs = toMs ?? endMs;
  const unseenMs =
    everyMs + requestMs(question, atMs, everyMs) + overlapMs(unsampled, lostAtMs, atMs);
  const min = Math.max(atMs - unseenMs, lastFailureMs(timelines, atMs) ?? faultAtMs);
  const around = worst.episodes.find(
    (episode) => episode.lostAtMs <= atMs && (episode.toMs ?? endMs) >= atMs,
  );
  const max = Math.max(atMs, around?.toMs ?? atMs) + everyMs;
  return {
    valueMs: roundMs(atMs - faultAtMs),
    lowMs: roundMs(Math.max(0, Math.min(min, atMs) - faultAtMs)),
    highMs: roundMs(max - faultAtMs),
    resolutionMs: everyMs,
  };
}

function downtimeMs({ lostAtMs, toMs }: Episode, endMs: number): number {
  return (toMs ?? endMs) - lostAtMs;
}

function maxDowntime(
  { question: { timelines, endMs }, unsampled }: HoldContext,
  { episodes }: Course,
): number {
  const coarsestMs = Math.max(...timelines.map(({ series }) => series.everyMs));
  const times = episodes.map((episode) => {
    // With unsampled time, it is unknown which probe recovered last.
    const isKnown = overlapMs(unsampled, episode.lostAtMs, episode.toMs ?? endMs) === 0;
    return downtimeMs(episode, endMs) + (isKnown ? episode.everyMs : coarsestMs);
  });
  return Math.max(0, ...times);
}

function whyRestored(
  { question: { faultAtMs, endMs, holdMs }, names }: HoldContext,
  episodes: readonly Episode[],
): Text {
  const returnedMs = episodes.at(-1)?.toMs ?? endMs;
  const why =
    returnedMs + holdMs <= endMs
      ? say`${names} then stayed up for ${formatDuration(holdMs)}`
      : say`${names} stayed up until sampling ended`;
  if (episodes.length === 1 && episodes[0]?.lostAtMs === faultAtMs) return why;
  const listed = episodes.map(
    (one) =>
      say`${formatDuration(roundMs(downtimeMs(one, endMs)))} starting ${describeOffset(one.lostAtMs, faultAtMs)}`,
  );
  const shown = listNames(listed.slice(0, MAX_LISTED));
  if (episodes.length === 1) return say`${why}; interrupted for ${shown}`;
  const outages =
    listed.length > MAX_LISTED
      ? say`${shown} and ${listed.length - MAX_LISTED} more{@times}`
      : shown;
  return say`${why}; interrupted ${episodes.length} times: ${outages}`;
}

/**
 * Lower bound of the downtime. Unsampled time may have been healthy, but not before the last failed
 * request.
 */
function minDowntime(question: EpisodeQuery): number {
  const unsampled = mergeSpans(question.timelines.flatMap((timeline) => timeline.unsampled));
  const times = traceCourse(question, "best").episodes.map(({ lostAtMs, toMs, everyMs }) => {
    const atMs = toMs ?? question.endMs;
    const failedMs = lastFailureMs(question.timelines, atMs) ?? lostAtMs;
    // An outage that did not start with the fault may have begun as late as the next request sent.
    const sparedMs =
      lostAtMs === question.faultAtMs
        ? 0
        : Math.max(...question.timelines.map(({ series }) => sparedAfterMs(series, lostAtMs)));
    const unseenMs =
      everyMs +
      requestMs(question, atMs, everyMs) +
      sparedMs +
      overlapMs(unsampled, lostAtMs, atMs);
    return Math.max(atMs - lostAtMs - unseenMs, failedMs - lostAtMs);
  });
  return roundMs(Math.max(0, ...times));
}

/**
 * Latency of the first good request after failures, since service may have been back when it was
 * sent. 0 if it took so long that the outage itself must have held it.
 */
function requestMs({ timelines }: EpisodeQuery, answeredMs: number, everyMs: number): number {
  const failedMs = lastFailureMs(timelines, answeredMs);
  const tookMs = failedMs === null ? 0 : answeredMs - failedMs - everyMs;
  return tookMs > 0 && tookMs <= outageThresholdMs(everyMs) ? tookMs : 0;
}

/** Due time of the last failed request before `beforeMs`; null if none failed. */
function lastFailureMs(timelines: readonly Timeline[], beforeMs: number): number | null {
  const last = timelines.flatMap(
    ({ failedDueMs }) =>
      failedDueMs[firstIndex(failedDueMs.length, (i) => (failedDueMs[i] ?? 0) >= beforeMs) - 1] ??
      [],
  );
  return last.length === 0 ? null : Math.max(...last);
}

function whyNotMeasured(asked: HoldQuery): { readonly lostMs: number; readonly why: Text } | null {
  const { timelines, faultAtMs, untilMs } = asked;
  if (timelines.length === 0) return { lostMs: 0, why: say`no probe measured it` };
  for (const timeline of timelines) {
    const probe = nameProbe(timeline.series.probe, asked);
    const endMs = Math.min(untilMs, timeline.untilMs);
    if (endMs <= faultAtMs)
      return { lostMs: 0, why: say`probe "${probe}" has no samples after the fault` };
    if (codesBetween(timeline.series, faultAtMs, endMs).every((code) => code === SAMPLE.notSampled))
      return {
        lostMs: roundMs(endMs - faultAtMs),
        why: say`probe "${probe}" was not sampled after the fault`,
      };
    if (timeline.acksMs.length === 0)
      return { lostMs: 0, why: say`probe "${probe}" never succeeded, not even before the fault` };
  }
  return null;
}

/** Longest time between two responses after the fault, without and with unsampled time. */
function longestPause({ timelines, faultAtMs, endMs }: EpisodeQuery): Omit<Measured, "lowMs"> {
  let value = 0;
  let high = 0;
  let resolutionMs = 0;
  for (const { acksMs, series, unsampled, untilMs } of timelines) {
    let previousMs = series.t0Ms;
    for (
      let i = Math.max(
        0,
        firstIndex(acksMs.length, (index) => (acksMs[index] ?? 0) > faultAtMs) - 1,
      );
      i <= acksMs.length;
      i++
    ) {
      const ackMs = Math.min(acksMs[i] ?? untilMs, untilMs, endMs);
      if (ackMs > faultAtMs) {
        const pauseMs = ackMs - previousMs;
        if (pauseMs > value)
          value = Math.max(value, pauseMs - overlapMs(unsampled, previousMs, ackMs));
        high = Math.max(high, pauseMs);
      }
      previousMs = ackMs;
      if (previousMs >= endMs) break;
    }
    resolutionMs = Math.max(resolutionMs, series.everyMs);
  }
  return { valueMs: roundMs(value), highMs: roundMs(high + resolutionMs), resolutionMs };
}

function describeOffset(ms: number, faultAtMs: number): Text {
  const sinceMs = roundMs(ms - faultAtMs);
  return sinceMs <= 0
    ? say`at the time of the fault`
    : say`${formatDuration(sinceMs)} after the fault`;
}

function describeCut({ untilMs, endsAtRollback }: HoldQuery, endMs: number): Text {
  if (!Number.isFinite(untilMs) || endMs !== untilMs) return say`sampling ended`;
  return endsAtRollback === true ? say`the rollback began` : say`the next fault began`;
}
