// Requests that were answered, ours out of a journal and an independent prober's, and how far two of them are apart.

import { SAMPLE } from "../../../src/core/probe.ts";
import type { ProbeRow, RunEvent, Sample } from "../../../src/core/records/event.ts";

/** One request that was answered, monotonic ms. */
export interface Call {
  readonly sentMs: number;
  readonly answeredMs: number;
}

export function callText({ sentMs, answeredMs }: Call): string {
  return `${sentMs.toFixed(0)} to ${answeredMs.toFixed(0)}`;
}

/**
 * What lies between two calls, ms. An answer says that the server was there at some moment between question and answer: one that starts, or that elects
 * a leader, lets some wait, and nobody can tell when in that time it was back. Calls that overlap are not apart.
 */
export function apartMs(a: Call, b: Call): number {
  return Math.max(0, a.sentMs - b.answeredMs, b.sentMs - a.answeredMs);
}

/** The last answer before the longest pause between answers that ends after `fromMs`, and the first one after it. */
export function longestGap(calls: readonly Call[], fromMs = 0): { readonly from: Call; readonly to: Call } {
  const none = { sentMs: 0, answeredMs: 0 };
  let best = { from: none, to: none };
  const sorted = calls.toSorted((a, b) => a.answeredMs - b.answeredMs);
  for (const [index, to] of sorted.entries()) {
    const from = sorted[index - 1];
    if (from === undefined || to.answeredMs <= fromMs) continue;
    if (to.answeredMs - from.answeredMs > best.to.answeredMs - best.from.answeredMs) best = { from, to };
  }
  return best;
}

/** The rows of a probe, or the one of an endpoint, with their shots. */
export function rowsOf(
  events: readonly RunEvent[],
  probe: string,
  endpoint?: string,
): readonly { readonly row: ProbeRow; readonly shots: readonly Sample[] }[] {
  const rows = events
    .flatMap((event) => (event.type === "probes.started" ? event.data.rows : []))
    .filter((each) => each.probe === probe && (endpoint === undefined || each.endpoint === endpoint));
  if (rows.length === 0) throw new Error(`no row of ${probe} on ${endpoint ?? "anything"}`);
  return rows.map((row) => ({
    row,
    shots: events.flatMap((event) => (event.type === "samples" && event.data.row === row.row ? event.data.shots : [])),
  }));
}

/** The shot that was answered at a moment of the run, ms. `anchorMs`: monotonic time at which the run began. */
export function callAnsweredAt(events: readonly RunEvent[], probe: string, ackMs: number, anchorMs: number, endpoint?: string): Call {
  for (const { row, shots: samples } of rowsOf(events, probe, endpoint)) {
    for (const [n, code, latencyMs] of samples) {
      const dueMs = row.t0Ms + n * row.everyMs;
      if (code === SAMPLE.ok && Math.abs(dueMs + latencyMs - ackMs) < 0.5)
        return { sentMs: anchorMs + dueMs, answeredMs: anchorMs + ackMs };
    }
  }
  throw new Error(`no shot of ${probe} was answered at ${ackMs} ms`);
}
