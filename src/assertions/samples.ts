import { FiredrillError } from "../core/errors.ts";
import { monoMs, sleep } from "../util/clock.ts";

/**
 * Fires `count` shots `everyMs` apart, each when it is due, whether or not the one before has come back. Times in ms are from when a shot
 * was due, so that waiting in a queue counts; null is a shot that failed.
 */
export async function sendSamples(
  count: number,
  everyMs: number,
  sample: () => Promise<unknown>,
  signal: AbortSignal,
): Promise<readonly (number | null)[]> {
  const startMs = monoMs();
  const one = async (dueMs: number): Promise<number | null> => {
    try {
      await sample();
      return monoMs() - dueMs;
    } catch (error) {
      signal.throwIfAborted();
      if (!(error instanceof FiredrillError)) throw error;
      return null;
    }
  };
  const flying: Promise<number | null>[] = [];
  for (let n = 0; n < count; n += 1) {
    const dueMs = startMs + n * everyMs;
    await sleep(Math.max(0, dueMs - monoMs()), signal);
    const flight = one(dueMs);
    // Awaited below; until then a failure is nobody's unhandled rejection.
    flight.catch(() => undefined);
    flying.push(flight);
  }
  return Promise.all(flying);
}

/** Nearest-rank quantile, q above 0 up to 1; a failed shot took for ever. NaN of nothing. */
export function quantile(samples: readonly (number | null)[], q: number): number {
  const sorted = samples.map((ms) => ms ?? Number.POSITIVE_INFINITY).toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(q * sorted.length) - 1)] ?? Number.NaN;
}
