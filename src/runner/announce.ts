// Notifies webhooks of a run's progress, based on its journal. The run waits for them only at its
// end, after everything is undone.

import type { Outcome } from "../core/outcome.ts";
import type { RunEvent } from "../core/records/event.ts";
import { printFinding } from "../core/records/finding.ts";
import { DeliveryError, type Notice, type Webhook } from "../core/records/notice.ts";
import type { RunStarted } from "../core/records/run-started.ts";
import { judgeFindings } from "../measure/fold/fold.ts";
import { counted, ENGLISH, type Message, say, type Text } from "../text/say.ts";
import { bestEffort } from "../util/attempt.ts";
import { deadline, sleep, wallNow } from "../util/clock.ts";
import { redactDeep } from "../util/redact.ts";
import { shownId } from "./state.ts";

const SEND_WITHIN_MS = 5000;
const MAX_TRIES = 4;
const FIRST_PAUSE_MS = 500;
/** Total backoff for one message, limited because the report waits for the last message. */
const MAX_PAUSED_MS = 60_000;

export interface Ending {
  readonly outcome: Outcome;
  readonly leftBroken: boolean;
  readonly reasons: readonly string[];
}

export interface Announcer {
  readonly event: (event: RunEvent) => void;
  /**
   * Announces the end of a run that had begun, with bounded retries. Returns a sentence for each
   * webhook with undelivered messages. `events` give the notice its findings.
   */
  readonly finish: (ending: Ending, events?: readonly RunEvent[]) => Promise<readonly Message[]>;
}

type NoticeFields<Event extends Notice["event"]> = Omit<
  Extract<Notice, { event: Event }>,
  keyof ReturnType<typeof runFields>
>;

/**
 * Opens a queue for each webhook. `before` holds the earlier events of a run that another process
 * continues.
 */
export function createAnnouncer(
  webhooks: readonly Webhook[],
  before: readonly RunEvent[] = [],
  withinMs: number = SEND_WITHIN_MS,
  firstPauseMs: number = FIRST_PAUSE_MS,
): Announcer {
  const lines = webhooks.map((webhook) => openQueue(webhook, withinMs, firstPauseMs));
  let run = before[0]?.type === "run.started" ? before[0].data : null;
  // A run that is refused has nothing to announce.
  let begun = before.some(({ type }) => type === "probes.started");
  const say = (
    fields:
      | NoticeFields<"run.started">
      | NoticeFields<"step.started">
      | NoticeFields<"run.finished">,
  ): void => {
    if (run === null || !begun) return;
    const isBlind = run.blind === true && fields.event !== "run.finished";
    if (isBlind && fields.event === "step.started") return;
    const disguise = isBlind && {
      run: shownId({ run: run.run, isBlind }),
      playbook: "blind",
      title: "Blind drill",
    };
    const notice = {
      ...redactDeep({ ...runFields(run), ...disguise, ...fields }),
      // Findings are read from the journal, whose foreign text is already masked.
      ...("findings" in fields && { findings: fields.findings }),
    };
    for (const line of lines) line.send(notice);
  };
  return {
    event: (event) => {
      if (event.type === "run.started") run = event.data;
      if (event.type === "probes.started") {
        begun = true;
        say({ event: "run.started" });
      }
      if (event.type === "step.started" && event.data.drill === null)
        say({ event: "step.started", step: event.data.name, drill: null, victims: [] });
      if (event.type === "step.intent") {
        const { name, drill, victims } = event.data;
        say({ event: "step.started", step: name, drill, victims });
      }
    },
    finish: async ({ outcome, leftBroken, reasons }, events) => {
      const [first] = webhooks;
      const findings =
        first &&
        events &&
        judgeFindings(events)
          .filter(({ isQuote }) => isQuote !== true)
          .map((each) => printFinding(each, first.language ?? ENGLISH));
      for (const line of lines) line.skipWaiting();
      say({
        event: "run.finished",
        outcome,
        leftBroken,
        reason: reasons[0] ?? null,
        ...(findings && { findings }),
      });
      return (await Promise.all(lines.map(({ problem }) => problem()))).flatMap(
        (problem) => problem ?? [],
      );
    },
  };
}

function runFields({ run, playbook, target, operator, host }: RunStarted) {
  return {
    run,
    playbook: playbook.name,
    title: playbook.title,
    target: `${target.type}:${target.name}`,
    environment: target.environment ?? "disposable",
    operator,
    host: host.name,
    at: wallNow().toISOString(),
  };
}

/** Queue that sends one webhook's notices in order, one at a time. */
function openQueue(webhook: Webhook, withinMs: number, firstPauseMs: number) {
  let sending: Promise<void> = Promise.resolve();
  let sent = 0;
  let skipBefore = 0;
  const failures: Text[] = [];
  const runEnded = new AbortController();
  const sendOnce = async (
    notice: Notice,
  ): Promise<{ readonly why: Text; readonly retryAfterMs: number | null } | null> => {
    using budget = deadline(say`the webhook`, withinMs);
    try {
      await webhook.send(notice, budget.signal);
      return null;
    } catch (error) {
      // A message without an answer may have arrived, so it isn't sent twice.
      if (budget.expired())
        return { why: say`the webhook did not answer in time`, retryAfterMs: null };
      return error instanceof DeliveryError
        ? { why: error.said, retryAfterMs: error.retryAfterMs }
        : { why: String(error), retryAfterMs: null };
    }
  };
  const deliver = async (notice: Notice, number: number): Promise<void> => {
    if (number < skipBefore) return void failures.push(say`the run ended before delivery`);
    const outdated =
      notice.event === "run.finished" ? new AbortController().signal : runEnded.signal;
    for (let tries = 1, pausedMs = 0; ; tries++) {
      const failed = await sendOnce(notice);
      if (failed === null) return;
      const pauseMs = Math.max(failed.retryAfterMs ?? 0, firstPauseMs * 2 ** (tries - 1));
      pausedMs += pauseMs;
      const mayRetry =
        failed.retryAfterMs !== null && tries < MAX_TRIES && pausedMs <= MAX_PAUSED_MS;
      if (mayRetry) await bestEffort(sleep(pauseMs, outdated));
      if (!mayRetry || outdated.aborted) return void failures.push(failed.why);
    }
  };
  return {
    send: (notice: Notice): void => {
      const number = sent++;
      sending = sending.then(() => deliver(notice, number));
    },
    /** Drops queued notices, which are outdated by now. */
    skipWaiting: (): void => {
      skipBefore = sent;
      runEnded.abort();
    },
    problem: async (): Promise<Message | null> => {
      await sending;
      const [why] = failures;
      return why === undefined
        ? null
        : say`${webhook.name}: ${failures.length} of ${counted(sent, "message")} not delivered: ${why}`;
    },
  };
}
