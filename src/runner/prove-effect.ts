// Polls until a fault's effect shows or its time is up.
import type { Proof } from "../core/drill.ts";
import { errorSummary } from "../core/errors.ts";
import { recordField } from "../core/records/recorded.ts";
import { say } from "../text/say.ts";
import { deadline, sleep } from "../util/clock.ts";
import { formatDuration } from "../util/duration.ts";
import type { Json } from "../util/json.ts";

const EVERY_MS = 200;

export interface Effect {
  readonly fingerprint: (signal: AbortSignal) => Promise<Json>;
  readonly prove: (after: Json) => Proof;
  /** Longest it may take to show. */
  readonly withinMs: number;
}

/** Returns the final proof and the fingerprint it is based on, which is null if none could be taken. */
export async function proveEffect(effect: Effect, signal: AbortSignal): Promise<{ readonly proof: Proof; readonly after: Json }> {
  using budget = deadline(say`proving the effect`, effect.withinMs, signal);
  let after: Json = null;
  let proof: Proof | null = null;
  for (;;) {
    try {
      after = await effect.fingerprint(budget.signal);
      proof = effect.prove(after);
    } catch (error) {
      signal.throwIfAborted();
      // A poll cut short by the deadline saw nothing, so keep the previous poll's reason.
      if (proof === null || !budget.signal.aborted)
        proof = {
          proved: false,
          ...recordField(
            "because",
            error === budget.signal.reason ? say`no change was seen within ${formatDuration(effect.withinMs)}` : errorSummary(error),
          ),
        };
    }
    if (proof.proved || proof.failed === true || proof.backup !== undefined || budget.signal.aborted) return { proof, after };
    await sleep(EVERY_MS, budget.signal).catch(() => undefined);
    signal.throwIfAborted();
  }
}
