// How well a span of lost writes is known: the writer wrote once an interval, so that each end lies up to one interval away.
import type { LedgerCheck } from "../core/data/data-ledger.ts";
import type { SentinelCheck } from "../core/records/event.ts";
import { mergeSpans, overlapMs, type Span } from "./spans.ts";

/** Bounds of the time that was lost; `resolutionMs` is what ± stands for. */
export interface LossSpan {
  readonly lowMs: number;
  readonly highMs: number;
  readonly resolutionMs: number;
}

/** Time in which writes were lost only because the run went on proving a snapshot that was already taken. */
export function lostWhileProving({ lostFromMs, lostMs }: SentinelCheck, proofs: readonly Span[]): number {
  if (lostFromMs === undefined) return 0;
  return overlapMs(mergeSpans(proofs), lostFromMs, lostFromMs + lostMs);
}

/** Nothing lost is known as it is. `everyMs`: the writer's interval; null where it is not known, and then the mean distance of what was lost. */
export function lossSpan(lostMs: number, lost: number, everyMs: number | null): LossSpan {
  const resolutionMs = lost === 0 ? 0 : (everyMs ?? lostMs / lost);
  return { lowMs: Math.max(0, lostMs - resolutionMs), highMs: lostMs + resolutionMs, resolutionMs };
}

/** With the first test write gone, nothing in the check shows how much older the data is. */
export function lostFirstWrite(data: SentinelCheck | LedgerCheck): boolean {
  if (!data.complete || data.lost === 0) return false;
  if ("numbers" in data) return Number.parseInt(data.numbers.lost, 10) === Number.parseInt(data.numbers.acked, 10);
  // Runs up to 0.3 have only the numbers of the lost writes, which start at 1.
  return data.firstLost === true || data.lostExamples[0] === 1;
}
