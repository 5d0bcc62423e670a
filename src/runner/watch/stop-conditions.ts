// Ends a run early on a signal, `firedrill stop`, the playbook's maximum duration, a probe that is
// down too long, a full disk or a suspend.

import { recordField } from "../../core/records/recorded.ts";
import type { Journal } from "../../journal/journal.ts";
import { say } from "../../text/say.ts";
import { every } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";
import { operatingSystem } from "../../util/os/index.ts";
import { RunAborted, stoppedOnRequest } from "../abort.ts";
import { appendIfPossible } from "../acts.ts";
import type { Live } from "../live.ts";
import { stopRequested } from "../state.ts";

/** A stop request is honoured well within the documented second. */
const POLL_EVERY_MS = 250;
const SLEPT_MS = 3000;

export interface StopConditions extends Disposable {
  /** Aborts when the run must end; undo does not listen to it. */
  readonly signal: AbortSignal;
  /** Aborts only for a signal or a request to stop, even after a guard has ended the method. */
  readonly byUser: AbortSignal;
  /** Ends the run for a reason found elsewhere. */
  readonly end: (reason: RunAborted) => void;
  /** Supplies the probes' live view once it exists. */
  readonly live: (live: Live) => void;
}

export interface StopOptions {
  readonly home: string;
  readonly runId: string;
  readonly maxDurationMs: number;
  readonly stopWhen: readonly { readonly probe: string; readonly downForMs: number }[];
  readonly journal: Journal;
}

export function stopConditions(options: StopOptions, userSignal: AbortSignal): StopConditions {
  const controller = new AbortController();
  const byUser = new AbortController();
  let live: Live | null = null;
  const end = (reason: unknown): void => {
    if (!(reason instanceof RunAborted && reason.by === "guard")) byUser.abort(reason);
    if (controller.signal.aborted) return;
    // A guard doesn't end the measurement of the recovery.
    if (reason instanceof RunAborted && reason.voidsResult)
      appendIfPossible(options.journal, {
        type: "aborted",
        data: { by: reason.by, voidsResult: true, ...recordField("reason", reason.said) },
      });
    controller.abort(reason);
  };
  const follow = (): void => end(userSignal.reason);
  if (userSignal.aborted) follow();
  userSignal.addEventListener("abort", follow, { once: true });
  const readSleptMs = operatingSystem.trackSleep();
  const checkConditions = (): void => {
    // Nothing is sampled during a sleep, so an outage could look shorter than it was.
    const sleptMs = readSleptMs();
    if (sleptMs > SLEPT_MS)
      return end(
        new RunAborted(
          "guard",
          say`the runner's machine slept for ${formatDuration(sleptMs)}`,
          true,
        ),
      );
    const asked = stopRequested(options.home, options.runId);
    if (asked !== null) return end(stoppedOnRequest(asked));
    if (options.journal.diskFull())
      return end(new RunAborted("guard", say`the disk with the journal is full`));
    const nowMs = options.journal.nowMs();
    if (nowMs > options.maxDurationMs)
      return end(
        new RunAborted(
          "guard",
          say`the run took longer than maxDuration (${formatDuration(options.maxDurationMs)})`,
        ),
      );
    for (const { probe, downForMs } of options.stopWhen) {
      const downMs = live?.downForMs(probe, nowMs) ?? 0;
      if (downMs > downForMs)
        return end(
          new RunAborted(
            "guard",
            say`stopWhen: probe "${probe}" has been down for ${formatDuration(downMs)}, more than ${formatDuration(downForMs)}`,
          ),
        );
    }
    return undefined;
  };
  const ticking = every(POLL_EVERY_MS, checkConditions);
  return {
    signal: controller.signal,
    byUser: byUser.signal,
    end,
    live: (given) => {
      live = given;
    },
    [Symbol.dispose]: () => {
      ticking[Symbol.dispose]();
      userSignal.removeEventListener("abort", follow);
    },
  };
}
