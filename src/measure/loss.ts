// Precision of a span of lost writes: the writer writes once per interval, so each end is uncertain
// by up to one interval.
import type { DataLedgerCheck } from "../core/data/data-ledger.ts";
import type { SentinelCheck } from "../core/records/event.ts";
import { mergeSpans, overlapMs, type Span } from "./spans.ts";

/** Bounds of the lost time; `resolutionMs` is the ± value. */
export interface LossSpan {
  readonly lowMs: number;
  readonly highMs: number;
  readonly resolutionMs: number;
}

/**
 * Time in which writes were lost only because the run was still verifying a snapshot it had already
 * taken.
 */
export function lostWhileVerifying(
  { lostFromMs, lostMs }: SentinelCheck,
  proofs: readonly Span[],
): number {
  if (lostFromMs === undefined) return 0;
  return overlapMs(mergeSpans(proofs), lostFromMs, lostFromMs + lostMs);
}

/**
 * A loss of zero is exact. `everyMs` is the writer's interval; if null, the mean spacing of the
 * lost writes is used.
 */
export function lossSpan(lostMs: number, lost: number, everyMs: number | null): LossSpan {
  const resolutionMs = lost === 0 ? 0 : (everyMs ?? lostMs / lost);
  return { lowMs: Math.max(0, lostMs - resolutionMs), highMs: lostMs + resolutionMs, resolutionMs };
}

/**
 * Whether the first test write was lost, in which case the check can't tell how much older the data
 * is.
 */
export function lostFirstWrite(data: SentinelCheck | DataLedgerCheck): boolean {
  if (!data.complete || data.lost === 0) return false;
  if ("numbers" in data)
    return Number.parseInt(data.numbers.lost, 10) === Number.parseInt(data.numbers.acked, 10);
  // Test writes are numbered from 1.
  return data.firstLost === true || data.lostExamples[0] === 1;
}
