// Auto-undo timers. Like the real ones, they try each operation once, and go on after a failure.
import { MAX_SILENCE_MS } from "../../../src/core/target/heartbeat.ts";
import type { Target } from "../../../src/core/target/target.ts";
import { sleep } from "../../../src/util/clock.ts";
import type { Cluster } from "./cluster.ts";
import type { Perform } from "./operations.ts";

export const NEVER: AbortSignal = new AbortController().signal;

export const NEEDS_RECOVER = "the rest needs firedrill recover";

type Timers = Required<
  Pick<Target, "armUndoTimer" | "disarmUndoTimer" | "undoTimers" | "runnerWatch">
>;

/** Timers that the cluster already has belong to a runner that has just died. */
export function startTimers(
  { state: { timers }, clock }: Cluster,
  perform: Perform,
  onChange: (what: string) => void,
): Timers {
  const schedule = (id: string) => {
    const entry = timers.get(id);
    if (entry === undefined) return;
    const fire = async () => {
      entry.timer = { ...entry.timer, state: "firing" };
      const failures: string[] = [];
      for (const op of entry.timer.ops) {
        if (op.op === "data.rejoin") {
          failures.push(NEEDS_RECOVER);
          break;
        }
        await perform(op, NEVER).catch((error: unknown) =>
          failures.push(`${op.op}: ${String(error)}`),
        );
      }
      const detail = [clock.wallNow().toISOString(), ...failures].join("; ");
      entry.timer = { ...entry.timer, state: failures.length === 0 ? "fired" : "failed", detail };
    };
    clock.after(entry.dueMs - clock.monoMs(), () => {
      if (timers.get(id) === entry) void fire();
    });
  };
  const remove = async (id: string, signal: AbortSignal) => {
    await sleep(10, signal);
    while (timers.get(id)?.timer.state === "firing") await sleep(250, signal);
    const state = timers.get(id)?.timer.state ?? "armed";
    timers.delete(id);
    return state === "armed";
  };

  for (const [id, entry] of timers) {
    if (entry.watchesRunner) entry.dueMs = Math.min(entry.dueMs, clock.monoMs() + MAX_SILENCE_MS);
    if (isPending(entry.timer)) schedule(id);
  }
  return {
    armUndoTimer: async (timer, signal) => {
      await remove(timer.id, signal);
      timers.set(timer.id, {
        timer: { ...timer, state: "armed", detail: "" },
        dueMs: clock.monoMs() + timer.afterMs,
        watchesRunner: false,
      });
      schedule(timer.id);
      onChange("arming a timer");
    },
    disarmUndoTimer: async (id, signal) => {
      const wasArmed = await remove(id, signal);
      onChange("disarming a timer");
      return wasArmed;
    },
    undoTimers: async () => [...timers.values()].map(({ timer }) => timer),
    runnerWatch: {
      covers: async () => true,
      start: async (id) => {
        const entry = timers.get(id);
        if (entry !== undefined) entry.watchesRunner = true;
        return [async () => entry?.timer.state === "armed"];
      },
    },
  };
}

function isPending({ state }: { state: string }): boolean {
  return state === "armed" || state === "firing";
}

/** Waits until every timer has fired. */
export async function awaitTimers({ state, clock }: Cluster): Promise<void> {
  for (const entry of state.timers.values())
    while (isPending(entry.timer)) await sleep(Math.max(1000, entry.dueMs - clock.monoMs()), NEVER);
}
