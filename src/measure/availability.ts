import { requestsAt, type Series, samplesBetween } from "./series.ts";
import type { Timeline } from "./timeline.ts";

export interface AvailabilityFinding {
  readonly series: Series;
  /** ok / sampled; null when nothing was. */
  readonly share: number | null;
  /** Had everything that is not known failed, or succeeded. */
  readonly lowShare: number;
  readonly highShare: number;
  readonly failed: number;
  readonly minFailed: number;
  readonly maxFailed: number;
  readonly sampled: number;
  readonly notSampled: number;
  readonly lostMs: number;
}

interface Tally {
  readonly ok: number;
  readonly failed: number;
  /** Answered, but only the slowest of their interval was timed. */
  readonly untimed: number;
  readonly notSampled: number;
  readonly lostMs: number;
}

/** Requests due in [fromMs, untilMs). An answer that took longer than `withinMs` counts as a failure. */
export function tallyRequests(series: Series, fromMs: number, untilMs: number, withinMs = Number.POSITIVE_INFINITY): Tally {
  const { answeredInMs = series.latenciesMs } = series;
  const sum = { ok: 0, failed: 0, untimed: 0, notSampled: 0, lostMs: 0 };
  const [first, end] = samplesBetween(series, fromMs, untilMs);
  for (let n = first; n < end; n++) {
    const [ok, failed, notSampled] = requestsAt(series, n);
    const isSlow = (answeredInMs[n] ?? 0) > withinMs;
    const slow = isSlow && ok > 0 && failed === 0 ? 1 : 0;
    sum[isSlow ? "untimed" : "ok"] += ok - slow;
    sum.failed += failed + slow;
    sum.notSampled += notSampled;
    if (notSampled > 0 && ok + failed === 0) sum.lostMs += series.everyMs;
  }
  return sum;
}

/** Share of requests due in [fromMs, untilMs) that succeeded, of each probe, the worst first. */
export function judgeAvailability(
  timelines: readonly Timeline[],
  fromMs: number,
  untilMs: number,
  withinMs?: number,
): readonly AvailabilityFinding[] {
  const findings = timelines.map(({ series }): AvailabilityFinding => {
    const { ok, failed, untimed, notSampled, lostMs } = tallyRequests(series, fromMs, untilMs, withinMs);
    const { clockErrorMs = 0 } = series;
    // By another clock, a failure near either end may belong to this time or not.
    const failedWithin = (marginMs: number): number =>
      marginMs === 0 ? failed : tallyRequests(series, fromMs - marginMs, untilMs + marginMs, withinMs).failed;
    const [minFailed, outerFailed] = [failedWithin(-clockErrorMs), failedWithin(clockErrorMs)];
    const sampled = ok + failed + untimed;
    const all = sampled + notSampled;
    return {
      series,
      share: sampled === 0 ? null : ok / sampled,
      lowShare: all === 0 ? 0 : ok / (all + outerFailed - failed),
      highShare: all === 0 ? 1 : (all - minFailed) / all,
      failed,
      minFailed,
      maxFailed: outerFailed + untimed + notSampled,
      sampled,
      notSampled,
      lostMs,
    };
  });
  return findings.toSorted((a, b) => a.lowShare - b.lowShare);
}

/** With fewer requests a single one weighs more than the objective allows to fail: 20 for 95 %. 100 % only asks that none fails. */
export function requestsNeeded(atLeast: number): number {
  // 1 / (1 - 0.9) is a little more than 10 in floating point.
  return atLeast >= 1 ? 1 : Math.ceil(Number((1 / (1 - atLeast)).toPrecision(8)));
}

/** Nearest rank among all sampled requests; null where that rank falls on one that failed. */
export function latencyAt(series: Series, fromMs: number, untilMs: number, share: number): number | null {
  const { answeredInMs = series.latenciesMs } = series;
  const { ok, failed } = tallyRequests(series, fromMs, untilMs);
  const [first, end] = samplesBetween(series, fromMs, untilMs);
  const fastestFirst = Uint32Array.from({ length: end - first }, (_, index) => first + index).sort(
    (a, b) => (answeredInMs[a] ?? 0) - (answeredInMs[b] ?? 0),
  );
  let left = Math.max(1, Math.ceil(Number((share * (ok + failed)).toPrecision(12))));
  for (const n of fastestFirst) {
    left -= requestsAt(series, n)[0];
    if (left <= 0) return answeredInMs[n] ?? 0;
  }
  return null;
}
