// Keeps a bucket up to date while drills run. A bucket in trouble delays a fault by seconds at most, and ends nothing.
import { errorWhat } from "../core/errors.ts";
import type { RunEvent } from "../core/records/event.ts";
import type { OffsiteCopy } from "../runner/offsite.ts";
import { say, type Text } from "../text/say.ts";
import { deadline, every, sleep } from "../util/clock.ts";
import { serial } from "../util/serial.ts";
import type { Outbox } from "./outbox.ts";

export interface Sender extends OffsiteCopy, Disposable {
  /** Sends the rest, trying for so long. Gives why it could not. */
  readonly finish: (withinMs: number) => Promise<Text | null>;
}

/** After these, `recover` would do something else. */
const DECISIVE: ReadonlySet<RunEvent["type"]> = new Set(["run.started", "step.injected", "step.settled", "step.reopened", "step.undone"]);
/** So much of the measurements dies with the runner. */
const EVERY_MS = 30_000;
const AGAIN_MS = 5_000;

export function startSender(outbox: Outbox): Sender {
  const inTurn = serial();
  const ended = new AbortController();
  let queued: Promise<Text | null> | null = null;
  /** Whoever asks while a send is waiting for its turn shares it. */
  const sendSoon = (): Promise<Text | null> =>
    (queued ??= inTurn(() => {
      queued = null;
      return outbox.send(false, ended.signal).then(() => null, errorWhat);
    }));
  const ticking = every(EVERY_MS, () => void sendSoon());
  const stop = (): void => {
    ticking[Symbol.dispose]();
    ended.abort();
  };
  return {
    saw: ({ type }) => void (DECISIVE.has(type) && sendSoon()),
    secure: async (withinMs, signal) => {
      using limit = deadline(say`an answer of the bucket`, withinMs, signal);
      return await Promise.race([sendSoon(), sleep(2 * withinMs, limit.signal).then(() => null, errorWhat)]);
    },
    finish: (withinMs) => {
      stop();
      return inTurn(() => sendRest(outbox, withinMs));
    },
    [Symbol.dispose]: stop,
  };
}

/** Listens to no signal: an interrupted run has a report, too. */
async function sendRest(outbox: Outbox, withinMs: number): Promise<Text | null> {
  using limit = deadline(say`sending the reports`, withinMs);
  let why: Text | null = null;
  while (!limit.expired()) {
    try {
      await outbox.send(true, limit.signal);
      return null;
    } catch (error) {
      if (why === null || !limit.expired()) why = errorWhat(error);
    }
    await sleep(AGAIN_MS, limit.signal).catch(() => undefined);
  }
  return why;
}
