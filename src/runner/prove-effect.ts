// Polls until a fault's effect shows or its time is up.
import type { Proof } from "../core/drill.ts";
import { errorSummary, isTransient } from "../core/errors.ts";
import { recordField } from "../core/records/recorded.ts";
import { say } from "../text/say.ts";
import { bestEffort } from "../util/attempt.ts";
import { deadline, sleep } from "../util/clock.ts";
import { formatDuration } from "../util/duration.ts";
import type { Json } from "../util/json.ts";

const EVERY_MS = 200;

export interface Effect {
  readonly fingerprint: (signal: AbortSignal) => Promise<Json>;
  readonly prove: (after: Json) => Proof;
  /** Whether polling again is pointless, although the proof neither holds nor has failed. */
  readonly isFinal?: ((proof: Proof) => boolean) | undefined;
  /** Longest it may take to show. */
  readonly withinMs: number;
  /**
   * For a proof that awaits the cluster: the time that the objectives allow, and the longest that
   * the fault may be held.
   */
  readonly reaction?: { readonly limitMs: number; readonly maxWaitMs: number } | undefined;
}

type Seen = { readonly proof: Proof; readonly after: Json };

/**
 * Returns the final proof and the fingerprint it is based on, which is null if none could be taken.
 */
export async function proveEffect(effect: Effect, signal: AbortSignal): Promise<Seen> {
  const { limitMs = Infinity, maxWaitMs = 0 } = effect.reaction ?? {};
  const moreMs = Math.max(0, Math.min(limitMs, maxWaitMs) - effect.withinMs);
  let seen = await pollEffect(effect, signal);
  if (seen.proof.awaitsCluster === true && moreMs > 0)
    seen = await pollEffect({ ...effect, withinMs: moreMs }, signal);
  const { awaitsCluster, ...proof } = seen.proof;
  const isOverdue = awaitsCluster === true && limitMs > 0 && effect.withinMs + moreMs >= limitMs;
  if (!isOverdue) return { after: seen.after, proof };
  const waited = formatDuration(effect.withinMs + moreMs);
  const why = say`${proof.message ?? proof.because} after ${waited} (limit ${formatDuration(limitMs)}){@overdue}`;
  return { after: seen.after, proof: { ...proof, failed: true, ...recordField("because", why) } };
}

async function pollEffect(effect: Effect, signal: AbortSignal): Promise<Seen> {
  using budget = deadline(say`proving the effect`, effect.withinMs, signal);
  let after: Json = null;
  let proof: Proof | null = null;
  let failedReads = 0;
  for (;;) {
    try {
      after = await effect.fingerprint(budget.signal);
      proof = effect.prove(after);
      failedReads = 0;
    } catch (error) {
      signal.throwIfAborted();
      const isBlip = isTransient(error) && ++failedReads === 1;
      // One failed poll, or one cut short by the deadline, saw nothing: keep the previous reason.
      if (proof === null || !(isBlip || budget.signal.aborted))
        proof = {
          proved: false,
          ...recordField(
            "because",
            error === budget.signal.reason
              ? say`no change was seen within ${formatDuration(effect.withinMs)}`
              : errorSummary(error),
          ),
        };
    }
    if (
      proof.proved ||
      proof.failed === true ||
      effect.isFinal?.(proof) === true ||
      budget.signal.aborted
    )
      return { proof, after };
    await bestEffort(sleep(EVERY_MS, budget.signal));
    signal.throwIfAborted();
  }
}
