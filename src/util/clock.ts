// The only file that may read a clock or set a timer. Use monotonic time for durations, and wall
// time only for display.
import { AsyncLocalStorage } from "node:async_hooks";
import { setMaxListeners } from "node:events";
import { uptime } from "node:os";
import { type Message, messageText, say, type Text } from "../text/say.ts";

export interface Clock {
  readonly monoMs: () => number;
  readonly uptimeMs: () => number;
  readonly wallNow: () => Date;
  /** Calls `due` once, unless disposed before. */
  readonly after: (ms: number, due: () => void) => Disposable;
  readonly every: (ms: number, tick: () => void) => Disposable;
}

export const machineClock: Clock = {
  monoMs: () => Number(process.hrtime.bigint()) / 1e6,
  uptimeMs: () => uptime() * 1000,
  wallNow: () => new Date(),
  after: (ms, due) => {
    const timer = setTimeout(due, ms);
    return { [Symbol.dispose]: () => clearTimeout(timer) };
  },
  every: (ms, tick) => {
    const timer = setInterval(tick, ms).unref();
    return { [Symbol.dispose]: () => clearInterval(timer) };
  },
};

const passedClock = new AsyncLocalStorage<Clock>();

/** Passes a clock to `work` and all that it awaits. Other work in this process keeps its own. */
export function withClock<T>(clock: Clock, work: () => T): T {
  return passedClock.run(clock, work);
}

function currentClock(): Clock {
  return passedClock.getStore() ?? machineClock;
}

/**
 * Milliseconds on the machine's monotonic clock, comparable between processes of one boot. It
 * counts sleep on macOS, but not on Linux.
 */
export function monoMs(): number {
  return currentClock().monoMs();
}

/** The machine's uptime, including the time that it slept. macOS gives whole seconds. */
export function uptimeMs(): number {
  return currentClock().uptimeMs();
}

/** The wall clock, for display. Never use it for durations. */
export function wallNow(): Date {
  return currentClock().wallNow();
}

/**
 * Waits `ms` milliseconds (0 or more); rejects with the signal's reason when aborted. Keeps the
 * process alive.
 */
export async function sleep(ms: number, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  await new Promise<void>((resolve, reject) => {
    const abort = (): void => {
      timer[Symbol.dispose]();
      reject(signal.reason as Error);
    };
    const timer = currentClock().after(Math.max(0, ms), () => {
      signal.removeEventListener("abort", abort);
      resolve();
    });
    signal.addEventListener("abort", abort, { once: true });
  });
}

export interface Deadline extends Disposable {
  readonly signal: AbortSignal;
  /** True if the time ran out, as opposed to the parent being aborted. */
  readonly expired: () => boolean;
}

/** The abort reason of a deadline that expired after `budgetMs`. */
export class DeadlineError extends Error {
  readonly said: Message;
  readonly budgetMs: number;
  constructor(what: Text, budgetMs: number) {
    const said = say`${what} took longer than ${formatBudget(budgetMs)}`;
    super(messageText(said));
    this.said = said;
    this.name = "DeadlineError";
    this.budgetMs = budgetMs;
  }
}

function formatBudget(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${Number((ms / 1000).toFixed(1))} s`;
}

/**
 * A signal that aborts after `ms`, or when `parent` does. Undo passes no parent, so that only the
 * timeout can stop it.
 */
export function deadline(what: Text, ms: number, parent?: AbortSignal): Deadline {
  const controller = new AbortController();
  // A probing pod's older Node warns of a leak above ten listeners, but many nested deadlines are normal.
  setMaxListeners(0, controller.signal);
  let expired = false;
  const timer = currentClock().after(ms, () => {
    expired = true;
    controller.abort(new DeadlineError(what, ms));
  });
  const follow = (): void => controller.abort(parent?.reason);
  if (parent?.aborted === true) follow();
  else parent?.addEventListener("abort", follow, { once: true });
  return {
    signal: controller.signal,
    expired: () => expired,
    [Symbol.dispose]: () => {
      timer[Symbol.dispose]();
      parent?.removeEventListener("abort", follow);
    },
  };
}

/** Calls `tick` every `ms` until disposed; does not keep the process alive by itself. */
export function every(ms: number, tick: () => void): Disposable {
  return currentClock().every(ms, tick);
}
