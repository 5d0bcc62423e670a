// Keeps a bucket up to date while drills run. A failing bucket delays a fault by seconds at most,
// and never ends a run.
import { errorDetails, errorSummary } from "../../core/errors.ts";
import type { RunEvent } from "../../core/records/event.ts";
import type { OffsiteCopy } from "../../runner/offsite.ts";
import { say, type Text } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { deadline, every, sleep } from "../../util/clock.ts";
import { serialQueue } from "../../util/serial.ts";
import type { Outbox } from "./outbox.ts";

export interface Sender extends OffsiteCopy, Disposable {
  /** Sends the rest, retrying for `withinMs`. Returns the reason if it failed. */
  readonly finish: (withinMs: number) => Promise<Text | null>;
}

/** Events that change what `recover` would do. */
const DECISIVE: ReadonlySet<RunEvent["type"]> = new Set([
  "run.started",
  "step.injected",
  "step.settled",
  "step.reopened",
  "step.turned",
  "step.undone",
]);
/** At most this much measurement is lost if the runner dies. */
const EVERY_MS = 30_000;
const RETRY_MS = 5_000;

export function startSender(outbox: Outbox): Sender {
  const inTurn = serialQueue();
  const ended = new AbortController();
  let queued: Promise<Text | null> | null = null;
  /** Callers share a send that is still queued. */
  const sendSoon = (): Promise<Text | null> =>
    (queued ??= inTurn(() => {
      queued = null;
      return outbox.send(false, ended.signal).then(() => null, errorSummary);
    }));
  const ticking = every(EVERY_MS, () => void sendSoon());
  const stop = (): void => {
    ticking[Symbol.dispose]();
    ended.abort();
  };
  return {
    saw: ({ type }) => void (DECISIVE.has(type) && sendSoon()),
    secure: async (withinMs, signal) => {
      using limit = deadline(say`waiting for the bucket`, withinMs, signal);
      return await Promise.race([
        sendSoon(),
        sleep(2 * withinMs, limit.signal).then(() => null, errorSummary),
      ]);
    },
    finish: (withinMs) => {
      stop();
      return inTurn(() => sendRest(outbox, withinMs));
    },
    [Symbol.dispose]: stop,
  };
}

/** Takes no abort signal, because an interrupted run also has a report. */
async function sendRest(outbox: Outbox, withinMs: number): Promise<Text | null> {
  using limit = deadline(say`sending the reports`, withinMs);
  let why: Text | null = null;
  while (!limit.expired()) {
    try {
      await outbox.send(true, limit.signal);
      return null;
    } catch (error) {
      if (why === null || !limit.expired()) why = errorDetails(error, errorSummary(error));
    }
    await bestEffort(sleep(RETRY_MS, limit.signal));
  }
  return why;
}
