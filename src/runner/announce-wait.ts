// Tells a person what a repair is waiting for, and for how long.

import { say, type Text } from "../text/say.ts";
import { every, monoMs } from "../util/clock.ts";
import { formatDuration } from "../util/duration.ts";

const TICK_MS = 5_000;
/** After the first line, one follows every this many ticks. */
const TICKS_PER_LINE = 3;

export interface Waiting {
  /** Prints a line for a person who is waiting. Only `recover` has this. */
  readonly onProgress?: ((line: Text) => void) | undefined;
  /** When the current work gives up, on the monotonic clock. */
  readonly givesUpAtMs?: number;
}

/** Sets the time limit that announcements name, counted from now. */
export function withWaitLimit<C extends Waiting>(context: C, withinMs: number): C & Waiting {
  return { ...context, givesUpAtMs: monoMs() + withinMs };
}

/** Announces a wait that lasts more than a few seconds, repeatedly, until disposed of. */
export function announceWait(
  { onProgress, givesUpAtMs }: Waiting,
  describe: () => Text,
): Disposable | null {
  if (onProgress === undefined) return null;
  const startedMs = monoMs();
  let ticks = 0;
  return every(TICK_MS, () => {
    if (ticks++ % TICKS_PER_LINE !== 0) return;
    const waited = formatSeconds(monoMs() - startedMs);
    onProgress(
      givesUpAtMs === undefined
        ? say`waiting (${waited} so far): ${describe()}`
        : say`waiting (${waited} so far, at most ${formatSeconds(givesUpAtMs - monoMs())} more): ${describe()}`,
    );
  });
}

function formatSeconds(ms: number): string {
  return formatDuration(Math.max(0, Math.round(ms / 1000)) * 1000);
}
