// A clock that jumps to the next timer as soon as all code waits. It stands still for fs/promises,
// but runs on while code waits for a socket, a process or an import.
import { type Clock, withClock } from "../../src/util/clock.ts";

// The runner loads these on demand, and virtual time would run on while it waits for the disk.
await import("../../src/features/sites/probes/databases.ts");
await import("../../src/features/runbooks/runner/runbook-step.ts");
await import("../../src/features/runbooks/runner/plan.ts");
await import("../../src/features/sites/runner/referee.ts");

const EPOCH_MS = Date.UTC(2026, 0, 15, 9);
const MAX_RUN_MS = 24 * 3_600_000;

interface Timer {
  readonly atMs: number;
  readonly due: () => void;
}

export interface VirtualClock extends Clock {
  /** Runs `work` on this clock, and advances the time until it has ended. */
  readonly run: <T>(work: () => Promise<T>) => Promise<T>;
  /** Suspends the machine: its uptime goes on, while monotonic time and timers stand still. */
  readonly suspend: (ms: number) => void;
}

export function virtualClock(startMs = 0): VirtualClock {
  /** The next timer is the last. Timers of one moment fire in the order of their creation. */
  const timers: Timer[] = [];
  let nowMs = startMs;
  let suspendedMs = 0;

  const clock: VirtualClock = {
    monoMs: () => nowMs,
    uptimeMs: () => nowMs + suspendedMs,
    wallNow: () => new Date(EPOCH_MS + nowMs + suspendedMs),
    suspend: (ms) => {
      suspendedMs += ms;
    },
    after: (ms, due) => {
      // Node waits at least 1 ms too, so a loop of empty waits can't stop the time.
      const timer = { atMs: nowMs + Math.max(1, ms), due };
      timers.splice(timers.findLastIndex(({ atMs }) => atMs > timer.atMs) + 1, 0, timer);
      return {
        [Symbol.dispose]: () => {
          const index = timers.indexOf(timer);
          if (index !== -1) timers.splice(index, 1);
        },
      };
    },
    every: (ms, tick) => {
      const repeat = () => {
        timer = clock.after(ms, repeat);
        tick();
      };
      let timer = clock.after(ms, repeat);
      return { [Symbol.dispose]: () => timer[Symbol.dispose]() };
    },
    run: (work) =>
      withClock(clock, async () => {
        const limitMs = nowMs + MAX_RUN_MS;
        let hasEnded = false;
        const end = () => {
          hasEnded = true;
        };
        const result = work();
        result.then(end, end);
        for (;;) {
          await new Promise(setImmediate);
          if (hasEnded) return await result;
          if (process.getActiveResourcesInfo().includes("FSReqPromise")) continue;
          const next = timers.pop();
          if (next === undefined)
            throw new Error("the work waits for something other than the clock");
          if (next.atMs > limitMs) throw new Error("the work did not end within a virtual day");
          nowMs = next.atMs;
          next.due();
        }
      }),
  };
  return clock;
}

/** Runs `work` on a new virtual clock that starts at 0. */
export function inVirtualTime<T>(work: () => Promise<T>): Promise<T> {
  return virtualClock().run(work);
}
