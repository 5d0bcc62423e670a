// Pauses an exercise on a stop request, the end of its window, a freeze or a stalled runner.

import type { Target } from "../../../core/target/target.ts";
import { RunAborted } from "../../../runner/abort.ts";
import { checkFreeze } from "../../../runner/guards/freeze-guards.ts";
import { stopRequested } from "../../../runner/state.ts";
import { say, type Text } from "../../../text/say.ts";
import { every, uptimeMs, wallNow } from "../../../util/clock.ts";
import { formatDuration } from "../../../util/duration.ts";
import type { PauseCause } from "../core/records/exercise.ts";

const POLL_EVERY_MS = 250;
/** The calendar is read again each time, so that a freeze declared during a drill ends it. */
const WINDOW_EVERY_MS = 5000;
/** After a stall this long, the cluster and the participants may have moved on. */
const MAX_STALL_MS = 30_000;

/** Ends the drill that is running, and the exercise with it. */
export class Paused extends RunAborted {
  readonly pause: PauseCause;
  constructor(pause: PauseCause, why: Text, voidsResult = false) {
    super(pause === "stopped" ? "stop" : "guard", why, voidsResult);
    this.pause = pause;
  }
}

export interface Window {
  readonly target: Pick<Target, "freeze">;
  readonly until: Date | null;
}

/** The reason no fault may be injected in the next `forMs`, or null. */
export function windowProblem({ target, until }: Window, forMs: number): Text | null {
  const now = wallNow();
  if (until !== null && now >= until) return say`the time window ended at ${until.toISOString()}`;
  if (until !== null && now.getTime() + forMs > until.getTime())
    return say`the time window ends at ${until.toISOString()}, but the next drill and its undo may take ${formatDuration(forMs)}`;
  const frozen = checkFreeze(target, now, forMs).find(({ ok }) => !ok);
  return frozen === undefined ? null : (frozen.message ?? frozen.detail);
}

export function watchForPause(
  options: Window & { readonly home: string; readonly id: string },
  pause: (why: Paused) => void,
): Disposable {
  let lastMs = uptimeMs();
  const quick = every(POLL_EVERY_MS, () => {
    const asked = stopRequested(options.home, options.id);
    if (asked !== null)
      pause(
        new Paused("stopped", say`firedrill stop: ${asked === "" ? say`no reason given` : asked}`),
      );
    const gapMs = uptimeMs() - lastMs;
    lastMs += gapMs;
    if (gapMs > MAX_STALL_MS)
      pause(
        new Paused("guard", say`the runner's machine slept for ${formatDuration(gapMs)}`, true),
      );
  });
  const slow = every(WINDOW_EVERY_MS, () => {
    const problem = windowProblem(options, 0);
    if (problem !== null) pause(new Paused("guard", problem));
  });
  return {
    [Symbol.dispose]: () => {
      quick[Symbol.dispose]();
      slow[Symbol.dispose]();
    },
  };
}
