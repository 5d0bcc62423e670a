// A clock that advances only when code waits on it. Use it in place of src/util/clock.ts, with vi.mock.
import type { Deadline } from "../../src/util/clock.ts";

interface Due {
  readonly atMs: number;
  readonly abort: () => void;
}

export const clock = { nowMs: 0, due: new Set<Due>() };

export function resetClock(): void {
  clock.nowMs = 0;
  clock.due.clear();
}

export async function sleep(ms: number, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  clock.nowMs += ms;
  for (const { atMs, abort } of clock.due) if (atMs <= clock.nowMs) abort();
}

export function deadline(_what: string, ms: number): Deadline {
  const controller = new AbortController();
  const due = { atMs: clock.nowMs + ms, abort: () => controller.abort(new Error("time is up")) };
  clock.due.add(due);
  return { signal: controller.signal, expired: () => controller.signal.aborted, [Symbol.dispose]: () => void clock.due.delete(due) };
}
