// What the probes say right now: for stop conditions, for knowing when to stop waiting, and for the live strip. The record's numbers
// are not made from this but from every sample, afterwards.

import { SAMPLE } from "../core/probe.ts";
import { declaredProbe, samplesElsewhere } from "../core/records/customers.ts";
import type { ProbeRow, Sample } from "../core/records/event.ts";
import { standsForClients } from "../measure/recovery.ts";
import { outageThresholdMs } from "../measure/threshold.ts";

export interface LiveProbe {
  readonly probe: string;
  readonly everyMs: number;
  /** When any endpoint last succeeded, ms since run start; null never. */
  readonly lastOkMs: number | null;
  /** End of the last interruption seen; null none yet. */
  readonly lastOutageEndMs: number | null;
}

export interface Live {
  readonly start: (rows: readonly ProbeRow[], nowMs: number) => void;
  readonly samples: (row: number, samples: readonly Sample[]) => void;
  readonly probes: () => readonly LiveProbe[];
  /** Our own stall: time that counts neither as up nor as down. */
  readonly stalled: (fromMs: number, toMs: number) => void;
  /** The probe delivers no more samples, so nothing waits for it and it stops no run. */
  readonly drop: (probe: string) => void;
  /** All of our own stalls so far. */
  readonly stalledMs: () => number;
  /** ms since a probe last succeeded; 0 before it started. */
  readonly downForMs: (probe: string, nowMs: number) => number;
  /** Since when a probe has been free of interruptions, ms since run start; null while it is down. */
  readonly goodSinceMs: (probe: string, nowMs: number) => number | null;
  /** The longest time since its last interruption in which none can have gone unseen either. */
  readonly provedGoodMs: (probe: string) => number;
}

interface State {
  readonly everyMs: number;
  readonly startedMs: number;
  lastOkMs: number | null;
  lastOutageEndMs: number | null;
  /** As it was answered, whatever our own process did meanwhile. */
  lastAnswerMs: number;
  /** End of the last pause that is long enough for an interruption. */
  answeredSinceMs: number;
  provedGoodMs: number;
  /** When the last shot was due that failed on every endpoint. */
  failedDueMs: number | null;
  /** Of a probe that samples elsewhere: when its last known failure was due. Its silence is no outage. */
  lastFailureMs: number | null;
  /** Endpoints that failed, by the number of a shot that others have yet to fail. */
  readonly failing: Map<number, number>;
}

export function liveProbes(): Live {
  let rows: readonly ProbeRow[] = [];
  const states = new Map<string, State>();
  let stalledMs = 0;
  const up = (state: State, nowMs: number): boolean =>
    nowMs - (state.lastOkMs ?? state.startedMs) <= outageThresholdMs(state.everyMs) + REPORTING_DELAY_MS;
  // At a gentle pace whole outages are shorter than the pause that counts as one.
  const noteFailure = (state: State, { probe, type, t0Ms, everyMs }: ProbeRow, n: number): void => {
    if (state.lastFailureMs !== null) state.lastFailureMs = Math.max(state.lastFailureMs, t0Ms + n * everyMs);
    if (!standsForClients(type)) return;
    const failed = (state.failing.get(n) ?? 0) + 1;
    state.failing.set(n, failed);
    if (failed < rows.filter((row) => row.probe === probe).length) return;
    state.failing.delete(n);
    state.failedDueMs = Math.max(state.failedDueMs ?? 0, t0Ms + n * everyMs);
  };
  return {
    start: (started, nowMs) => {
      rows = started;
      for (const row of started) {
        if (!states.has(row.probe))
          states.set(row.probe, {
            everyMs: row.everyMs,
            startedMs: nowMs,
            lastOkMs: null,
            lastOutageEndMs: null,
            lastAnswerMs: nowMs,
            answeredSinceMs: nowMs,
            provedGoodMs: 0,
            failedDueMs: null,
            lastFailureMs: samplesElsewhere(row.type) ? nowMs : null,
            failing: new Map(),
          });
      }
    },
    samples: (index, samples) => {
      const row = rows[index];
      const state = row === undefined ? undefined : states.get(row.probe);
      if (row === undefined || state === undefined) return;
      for (const [n, code, latencyMs] of samples) {
        if (code !== SAMPLE.ok && code !== SAMPLE.notSampled) noteFailure(state, row, n);
        if (code !== SAMPLE.ok) continue;
        const ackMs = row.t0Ms + n * row.everyMs + latencyMs;
        const before = state.lastOkMs ?? state.startedMs;
        const limitMs = outageThresholdMs(row.everyMs);
        if (ackMs - state.lastAnswerMs > limitMs) {
          state.provedGoodMs = Math.max(state.provedGoodMs, state.lastAnswerMs - state.answeredSinceMs);
          state.answeredSinceMs = ackMs;
        }
        if (ackMs - before > limitMs) {
          state.lastOutageEndMs = ackMs;
          state.provedGoodMs = 0;
        }
        state.lastAnswerMs = Math.max(state.lastAnswerMs, ackMs);
        if (state.lastOkMs === null || ackMs > state.lastOkMs) state.lastOkMs = ackMs;
      }
    },
    drop: (probe) => void states.delete(probe),
    stalledMs: () => stalledMs,
    stalled: (fromMs, toMs) => {
      stalledMs += toMs - fromMs;
      for (const state of states.values()) {
        // One that was down before stays down: a stall must not make an outage look shorter than it was.
        if (state.lastOkMs !== null && up(state, fromMs)) state.lastOkMs = Math.max(state.lastOkMs, toMs);
      }
    },
    probes: () => [...states].map(([probe, { everyMs, lastOkMs, lastOutageEndMs }]) => ({ probe, everyMs, lastOkMs, lastOutageEndMs })),
    downForMs: (probe, nowMs) => {
      const own = [...states].filter(([id]) => declaredProbe(id) === probe);
      return Math.max(0, ...own.map(([, state]) => (state.lastFailureMs ?? nowMs) - (state.lastOkMs ?? state.startedMs)));
    },
    goodSinceMs: (probe, nowMs) => {
      const state = states.get(probe);
      if (state === undefined) return 0;
      if (!up(state, nowMs) || state.lastOkMs === null) return null;
      const sinceMs = state.lastOutageEndMs ?? state.startedMs;
      if (state.failedDueMs === null) return sinceMs;
      return state.lastAnswerMs <= state.failedDueMs ? null : Math.max(sinceMs, state.failedDueMs + state.everyMs);
    },
    provedGoodMs: (probe) => {
      const state = states.get(probe);
      return state === undefined ? 0 : Math.max(state.provedGoodMs, state.lastAnswerMs - state.answeredSinceMs);
    },
  };
}

/** Samples arrive in batches: this much later than they were taken, at most, ms. */
const REPORTING_DELAY_MS = 500;
