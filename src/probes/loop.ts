// The open sampling loop. Like util/clock.ts it may set its own timers, because it needs one that
// is rearmed on every tick, keeps the worker alive and awaits nothing in between.
import { monoMs } from "../util/clock.ts";
import type { Due, Sampler, Stall } from "./sampler.ts";

export interface LoopEvents {
  readonly onDue: (due: Due) => void;
  readonly onNotSampled: (due: Due) => void;
  readonly onStall: (stall: Stall) => void;
}

export interface Loop extends Disposable {
  /** Checks the clock now, so that a sample completing after a stall knows about the stall. */
  readonly observe: () => void;
  /** Keeps ticking for the samples in flight, or their wait would look like a stall. */
  readonly stopSending: () => void;
}

/** Ticks until disposed. */
export function runLoop(sampler: Sampler, anchorMs: number, events: LoopEvents): Loop {
  let timer: NodeJS.Timeout | undefined;
  let state: "sending" | "waiting" | "ended" = "sending";
  const observe = (): void => {
    if (state === "ended") return;
    const step = sampler.advance(monoMs() - anchorMs);
    if (step.stall !== null) events.onStall(step.stall);
    if (state === "waiting") return;
    for (const due of step.notSampled) events.onNotSampled(due);
    for (const due of step.send) events.onDue(due);
  };
  const tick = (): void => {
    if (state === "ended") return;
    observe();
    timer = setTimeout(tick, Math.max(0, sampler.nextTickMs() - (monoMs() - anchorMs)));
  };
  tick();
  return {
    observe,
    stopSending: () => {
      if (state === "sending") state = "waiting";
    },
    [Symbol.dispose]: () => {
      state = "ended";
      clearTimeout(timer);
    },
  };
}
