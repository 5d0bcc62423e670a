// Waiting for a condition. Repeating a failed read is in core/patient-read.ts.

import { say } from "../text/say.ts";
import { deadline, sleep } from "./clock.ts";

export interface PollOptions {
  /** Pause between checks, in milliseconds. */
  readonly everyMs: number;
  readonly signal: AbortSignal;
}

/**
 * Repeats `check` until it returns something other than undefined. Throws the signal's reason on
 * abort, and any error from `check`.
 */
export async function poll<T>(
  check: (signal: AbortSignal) => Promise<T | undefined>,
  options: PollOptions,
): Promise<T> {
  return pollAtLeastOnce(async (signal) => {
    signal.throwIfAborted();
    return check(signal);
  }, options);
}

/** Like `poll`, but an abort ends only a pause, so an answer that is ready still counts. */
export async function pollAtLeastOnce<T>(
  check: (signal: AbortSignal) => Promise<T | undefined>,
  { everyMs, signal }: PollOptions,
): Promise<T> {
  for (;;) {
    const found = await check(signal);
    if (found !== undefined) return found;
    await sleep(everyMs, signal);
  }
}

/** Returns once `condition` is false. An abort throws only if there is something to wait for. */
export async function waitWhile(
  condition: () => boolean | Promise<boolean>,
  options: PollOptions,
): Promise<void> {
  await pollAtLeastOnce(async () => ((await condition()) ? undefined : true), options);
}

const IN_MEMORY_EVERY_MS = 20;

/**
 * Waits up to `ms` for `condition`, and returns whether it became true. Throws only if `signal`
 * aborts.
 */
export async function holdsWithin(
  ms: number,
  condition: () => boolean,
  signal: AbortSignal,
): Promise<boolean> {
  using limit = deadline(say`waiting`, ms, signal);
  try {
    return await poll(async () => condition() || undefined, {
      everyMs: IN_MEMORY_EVERY_MS,
      signal: limit.signal,
    });
  } catch (error) {
    signal.throwIfAborted();
    if (limit.expired()) return condition();
    throw error;
  }
}
