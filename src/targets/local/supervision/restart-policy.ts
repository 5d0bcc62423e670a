// When a process that should be up and ended by itself is started again: as kubelet does it with static pods, with shorter waits.

/** A process that was up this long has recovered: its next end counts as the first. */
export const STEADY_MS = 60_000;
const LONGEST_MS = 10_000;

/** Pause before a process is started again that ended by itself `ends` times in a row before: at once, then 1, 2, 4, 8 and 10 s. */
export function restartDelayMs(ends: number): number {
  return ends === 0 ? 0 : Math.min(LONGEST_MS, 1_000 * 2 ** (ends - 1));
}

/** How many ends in a row there have been before this one, of a process that was up for `upMs`. */
export function endsBefore(ends: number, upMs: number): number {
  return upMs >= STEADY_MS ? 0 : ends;
}
