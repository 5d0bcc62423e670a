// Groups outages after a fault into episodes: outages less than a full hold window apart are one
// episode.

import { SAMPLE } from "../core/probe.ts";
import { isReplicasProbe } from "../core/probe-traits.ts";
import { codesBetween, samplesBetween } from "./series.ts";
import { countBetween, overlapMs, type Span } from "./spans.ts";
import { outageThresholdMs } from "./threshold.ts";
import type { Timeline } from "./timeline.ts";

/**
 * Interpretation of unsampled time.
 * `seen`: neither up nor down; outages are judged on the sampled time only.
 * `best`: like `seen`, but service may have held for a full window during a long gap.
 * `worst`: down, except for gaps too short to hide an outage, which count as a lower sampling rate.
 */
export type Reading = "best" | "seen" | "worst";

export interface Outage {
  readonly fromMs: number;
  /** null: no success until the end. */
  readonly toMs: number | null;
  /** The probe that recovered last, and its interval. */
  readonly probe: string;
  readonly everyMs: number;
}

export interface Episode extends Outage {
  /** Time of the fault, or of the outage's start if service first held for a full window. */
  readonly lostAtMs: number;
}

export interface EpisodeQuery {
  /** One per probe; all must be up. */
  readonly timelines: readonly Timeline[];
  readonly faultAtMs: number;
  /** End of the measurement. */
  readonly endMs: number;
  /** The next fault; Infinity when there is none. */
  readonly untilMs: number;
  readonly holdMs: number;
  /** Outages closer together than this are merged, even if service held between them. */
  readonly joinMs?: number;
  /**
   * Replicas that go missing before this time were lost with the fault; Kubernetes only noticed
   * late.
   */
  readonly noticedUntilMs?: number;
}

export interface Course {
  readonly episodes: readonly Episode[];
  /**
   * `held`: up for a full hold window, from the fault or the first recovery; `open`: down at the
   * end; `short`: up at the end, but not for long enough.
   */
  readonly ending: "held" | "open" | "short";
}

/** Traces service after a fault, under one interpretation of unsampled time. */
export function traceCourse(question: EpisodeQuery, reading: Reading): Course {
  const { timelines, faultAtMs, endMs, holdMs } = question;
  const episodes = toEpisodes(
    joinOutages(timelines.flatMap((timeline) => outagesWithin(timeline, question, reading))),
    question,
  );
  const last = episodes.at(-1);
  if (last?.toMs === null) return { episodes, ending: "open" };
  if (last !== undefined && endsByChance(last, question))
    return { episodes: [...episodes.slice(0, -1), { ...last, toMs: null }], ending: "open" };
  // Sampling stops within one interval of the runner seeing a full hold window.
  const coarsestMs = Math.max(...timelines.map(({ series }) => series.everyMs));
  const first = episodes[0];
  // An outage that began after a full healthy window needs no second window.
  const backAtMs = first?.lostAtMs === faultAtMs ? (first.toMs ?? endMs) : faultAtMs;
  return { episodes, ending: backAtMs + holdMs > endMs + coarsestMs ? "short" : "held" };
}

/** Whether requests had been failing on and off, and the last few just happened to succeed. */
function endsByChance(
  { fromMs, toMs }: Episode,
  { joinMs = 0, holdMs, endMs, untilMs }: EpisodeQuery,
): boolean {
  if (toMs === null || endMs === untilMs) return false;
  return toMs - fromMs >= holdMs && endMs - toMs < Math.min(joinMs, holdMs);
}

/**
 * A probe's outages that belong to this fault: they follow it and aren't just in-flight requests
 * hit by the next fault.
 */
function outagesWithin(
  timeline: Timeline,
  question: EpisodeQuery,
  reading: Reading,
): readonly Outage[] {
  const { faultAtMs, endMs, untilMs: nextFaultMs, holdMs } = question;
  const { unsampled, series, failedDueMs } = timeline;
  const limitMs = outageThresholdMs(series.everyMs);
  const gaps = (reading === "worst" ? timeline.possible : timeline.outages).map(
    ({ fromMs, toMs }) => ({
      fromMs,
      toMs: toMs ?? Number.POSITIVE_INFINITY,
    }),
  );
  const pieces = reading === "best" ? gaps.flatMap((gap) => splitAt(gap, timeline, holdMs)) : gaps;
  const noticedMs = findLateNotice(timeline, question);
  return pieces.flatMap((piece) => {
    if (piece.toMs <= faultAtMs || piece.fromMs >= endMs) return [];
    const fromMs = Math.max(piece.fromMs, faultAtMs - series.everyMs);
    const upToMs = Math.min(piece.toMs, endMs);
    const silentMs =
      upToMs - fromMs - (reading === "worst" ? 0 : overlapMs(unsampled, fromMs, upToMs));
    // Requests that fail right around a fault were already in flight.
    const failures = countBetween(
      failedDueMs,
      Math.max(piece.fromMs, faultAtMs - limitMs),
      Math.min(piece.toMs, nextFaultMs - limitMs),
    );
    if (silentMs <= limitMs && failures === 0) return [];
    const isLate = noticedMs !== undefined && piece.fromMs <= noticedMs && noticedMs < piece.toMs;
    return [
      {
        fromMs: isLate ? Math.min(fromMs, faultAtMs) : fromMs,
        toMs: piece.toMs > endMs ? null : piece.toMs,
        probe: series.probe,
        everyMs: series.everyMs,
      },
    ];
  });
}

/**
 * When Kubernetes first reported a replica as missing. A status that could not be read doesn't
 * count.
 */
function findLateNotice(
  { series }: Timeline,
  { faultAtMs, noticedUntilMs = faultAtMs }: EpisodeQuery,
): number | undefined {
  if (!isReplicasProbe(series.type)) return undefined;
  const [first] = samplesBetween(series, faultAtMs, noticedUntilMs);
  const at = codesBetween(series, faultAtMs, noticedUntilMs).indexOf(SAMPLE.other);
  return at < 0 ? undefined : series.t0Ms + (first + at) * series.everyMs;
}

/** Splits a gap by removing its unsampled start and unsampled stretches of at least `longMs`. */
function splitAt(
  gap: Span,
  { unsampled, series: { everyMs } }: Timeline,
  longMs: number,
): readonly Span[] {
  const pieces: Span[] = [];
  let { fromMs } = gap;
  for (const span of unsampled) {
    if (span.toMs <= gap.fromMs || span.fromMs >= gap.toMs) continue;
    const isHead = span.fromMs <= gap.fromMs + everyMs;
    if (!isHead && span.toMs - span.fromMs < longMs) continue;
    if (!isHead) pieces.push({ fromMs, toMs: span.fromMs });
    fromMs = span.toMs;
  }
  return fromMs < gap.toMs ? [...pieces, { fromMs, toMs: gap.toMs }] : pieces;
}

function joinOutages(outages: readonly Outage[]): readonly Outage[] {
  const joined: Outage[] = [];
  for (const outage of outages.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = joined.at(-1);
    if (last === undefined || (last.toMs !== null && outage.fromMs > last.toMs))
      joined.push(outage);
    else joined[joined.length - 1] = { ...laterOutage(last, outage), fromMs: last.fromMs };
  }
  return joined;
}

function toEpisodes(
  outages: readonly Outage[],
  { faultAtMs, holdMs, joinMs = 0 }: EpisodeQuery,
): readonly Episode[] {
  const episodes: Episode[] = [];
  for (const outage of outages) {
    const last = episodes.at(-1);
    if (last === undefined) {
      // Counted from the fault, or from the outage's start if service first held for a full window.
      episodes.push({
        ...outage,
        lostAtMs: outage.fromMs <= faultAtMs + holdMs ? faultAtMs : outage.fromMs,
      });
    } else if (last.toMs === null || outage.fromMs < last.toMs + Math.max(holdMs, joinMs)) {
      episodes[episodes.length - 1] = {
        ...laterOutage(last, outage),
        fromMs: last.fromMs,
        lostAtMs: last.lostAtMs,
      };
    } else episodes.push({ ...outage, lostAtMs: outage.fromMs });
  }
  return episodes;
}

function laterOutage(a: Outage, b: Outage): Outage {
  return a.toMs === null || (b.toMs !== null && a.toMs >= b.toMs) ? a : b;
}
