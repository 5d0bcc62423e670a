// Schedules samples and accounts for stalls of our own process. Pure: time is passed in.

export interface Schedule {
  /** Sample n is due at t0Ms + n × everyMs, regardless of the outcome of sample n − 1. */
  readonly t0Ms: number;
  readonly everyMs: number;
  /** A sample may be sent this late, if that is more than its interval. */
  readonly maxDelayMs?: number | undefined;
}

export interface Due {
  readonly row: number;
  readonly n: number;
  readonly dueMs: number;
}

export interface Stall {
  readonly fromMs: number;
  readonly toMs: number;
}

interface Advance {
  readonly send: readonly Due[];
  /**
   * Samples that came due during a stall. They are not sent, and tell us nothing about the target.
   */
  readonly notSampled: readonly Due[];
  readonly stall: Stall | null;
}

export interface Sampler {
  /** Call on every tick and every completion. A long gap between calls indicates a stall. */
  readonly advance: (nowMs: number) => Advance;
  /** The time at which the next tick is due. */
  readonly nextTickMs: () => number;
  /**
   * Whether our own stall may explain a failed sample, because it covered the sample's end or a
   * large part of it. A short stall early in a sample that later timed out does not.
   */
  readonly overlapsStall: (row: number, dueMs: number, doneMs: number) => boolean;
}

/** Maximum time between ticks, short enough to measure stalls accurately. */
export const TICK_MS = 10;
/**
 * Tick interval while rows are skipping samples. A wake-up costs as much as a sample, and there are
 * no failures for a stall to explain.
 */
const IDLE_TICK_MS = 20;
/**
 * Lateness below this is the ordinary jitter of timers and garbage collection, and only adds to a
 * latency.
 */
const TOLERANCE_MS = 20;
/** Largest share of a sample's duration that we may stall and still trust its failure. */
const MAX_STALL_SHARE = 0.25;
/** Stalls kept for samples in flight, far more than can overlap one deadline. */
const KEPT_STALLS = 1000;

/** Whether a row's next sample will be skipped, so that the loop need not wake for it. */
type IsSkipped = (row: number, n: number, nowMs: number) => boolean;

/** An open loop over rows with individual rates. Samples due before `nowMs` are not made up. */
export function openLoop(
  schedules: readonly Schedule[],
  nowMs: number,
  isIdle: IsSkipped = () => false,
  maxTickMs = TICK_MS,
): Sampler {
  const rows = schedules.map(({ t0Ms, everyMs, maxDelayMs = 0 }) => ({
    t0Ms,
    everyMs,
    next: Math.max(0, Math.ceil((nowMs - t0Ms) / everyMs)),
    toleranceMs: Math.max(everyMs, TOLERANCE_MS, maxDelayMs),
  }));
  const strictestMs = Math.min(...rows.map((row) => row.toleranceMs), Number.POSITIVE_INFINITY);
  const stalls: (Stall & { readonly lateMs: number })[] = [];
  let lastMs = nowMs;
  const plan = (): number => {
    let [tickMs, nextMs] = [maxTickMs, Number.POSITIVE_INFINITY];
    for (const [index, row] of rows.entries()) {
      if (isIdle(index, row.next, lastMs)) tickMs = IDLE_TICK_MS;
      else nextMs = Math.min(nextMs, row.t0Ms + row.next * row.everyMs);
    }
    return Math.min(lastMs + tickMs, nextMs);
  };
  let plannedMs = plan();
  return {
    nextTickMs: () => {
      plannedMs = plan();
      return plannedMs;
    },
    advance: (atMs) => {
      const lateMs = atMs - plannedMs;
      const stall = lateMs > strictestMs ? { fromMs: lastMs, toMs: atMs } : null;
      if (stall !== null) {
        stalls.push({ ...stall, lateMs });
        if (stalls.length > KEPT_STALLS) stalls.shift();
      }
      lastMs = Math.max(lastMs, atMs);
      const [send, notSampled]: [Due[], Due[]] = [[], []];
      for (const [index, row] of rows.entries()) {
        const into = lateMs > row.toleranceMs ? notSampled : send;
        for (;;) {
          const dueMs = row.t0Ms + row.next * row.everyMs;
          if (dueMs > atMs) break;
          into.push({ row: index, n: row.next, dueMs });
          row.next += 1;
        }
      }
      plannedMs = plan();
      return { send, notSampled, stall };
    },
    overlapsStall: (row, dueMs, doneMs) => {
      const toleranceMs = rows[row]?.toleranceMs ?? TOLERANCE_MS;
      const during = stalls.filter(
        (stall) => stall.lateMs > toleranceMs && stall.fromMs < doneMs && stall.toMs > dueMs,
      );
      const stalledMs = during.reduce(
        (sum, stall) => sum + Math.min(stall.toMs, doneMs) - Math.max(stall.fromMs, dueMs),
        0,
      );
      // After a stall at the end, the deadline may have fired before we saw a reply that had
      // already arrived.
      return (
        during.some((stall) => stall.toMs >= doneMs - TICK_MS) ||
        stalledMs > (doneMs - dueMs) * MAX_STALL_SHARE
      );
    },
  };
}
