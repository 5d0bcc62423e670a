import { bestEffort } from "../../util/attempt.ts";
import { sleep } from "../../util/clock.ts";

/**
 * Runs `work` with a signal that aborts `graceMs` after `stopped` does, or after the start if it
 * already has. Work that this cuts short is no error.
 */
export async function withGrace(
  stopped: AbortSignal,
  graceMs: number,
  work: (signal: AbortSignal) => Promise<unknown>,
): Promise<void> {
  const [cut, finished] = [new AbortController(), new AbortController()];
  const countDown = (): void =>
    void bestEffort(sleep(graceMs, finished.signal).then(() => cut.abort(stopped.reason)));
  if (stopped.aborted) countDown();
  stopped.addEventListener("abort", countDown, { signal: finished.signal });
  try {
    await work(cut.signal);
  } catch (error) {
    if (!cut.signal.aborted || error !== cut.signal.reason) throw error;
  } finally {
    finished.abort();
  }
}
