// Runs in the probing pod. It keeps each probe's schedule and buffers samples, so measuring
// continues while the API is down.
import type { LookupFunction, Server } from "node:net";
import { SAMPLE } from "../../core/probe.ts";
import type { Sample } from "../../core/records/event.ts";
import { monoMs } from "../../util/clock.ts";
import { runLoop } from "../loop.ts";
import type { Answer, Request } from "../request/attempt.ts";
import { type Due, openLoop } from "../sampler.ts";
import { sendCrowd } from "./crowd.ts";
import type { Question, Reply } from "./protocol.ts";
import { serveLines } from "./serve-lines.ts";
import { openSessions, type Sessions } from "./sessions.ts";

export interface AgentOptions {
  readonly tokenDigest: string;
  readonly lookup: (deadlineMs: number) => LookupFunction | undefined;
  readonly nextPort?: () => number;
  readonly onContact: () => void;
  readonly onReset?: (silenceMs: number) => void;
  /** Ends the requests. Their samples can still be read. */
  readonly expiry?: AbortSignal;
  readonly maxBuffered?: number;
}

/**
 * Samples of one probe: nearly three hours at ten a second. Older ones are dropped, and so count as
 * not sampled.
 */
const MAX_BUFFERED = 100_000;
const MAX_REPLY_SAMPLES = 5000;
const MAX_REPLY_FAILURES = 16;
/**
 * One kept connection would usually miss the lost pod. Ten miss one of three pods in 2 % of runs.
 */
const MAX_KEPT = 10;
/** Servers close connections that idle for longer, which would defeat keeping them. */
const MAX_IDLE_MS = 2000;
/**
 * Waking every 10 ms, as the runner does to find its own stalls, would cost a pod more CPU than its
 * requests.
 */
const MAX_TICK_MS = 50;

type Job = (from: number, stop: boolean) => Omit<Reply, "nowMs">;

export function createAgent(options: AgentOptions): Server {
  const jobs = new Map<string, Job>();
  const { lookup, nextPort } = options;
  const sessions = openSessions((deadlineMs) => ({ lookup: lookup(deadlineMs), nextPort }));
  const answer = async (question: Question): Promise<Omit<Reply, "nowMs">> => {
    switch (question.op) {
      case "clock":
        return {};
      case "try": {
        const sentMs = monoMs();
        return { answer: await sendOnce(question, sessions), timesMs: [monoMs() - sentMs] };
      }
      case "login":
        return await sessions.logIn(question.login);
      case "secrets":
        return { secrets: sessions.listSecrets() };
      case "crowd": {
        const slow = (): Promise<Answer> => sendOnce(question, sessions);
        const quick = (): Promise<Answer> => sendOnce(question.usual, sessions);
        return { timesMs: await sendCrowd(slow, quick, question.count) };
      }
      case "reset":
        for (const job of jobs.values()) job(Number.POSITIVE_INFINITY, true);
        jobs.clear();
        options.onReset?.(question.silenceMs);
        return { isExpired: options.expiry?.aborted === true };
      case "start":
        if (!jobs.has(question.id)) jobs.set(question.id, startJob(question, sessions, options));
        return {};
      case "read":
        return jobs.get(question.id)?.(question.from, question.stop) ?? {};
    }
  };
  return serveLines(options.tokenDigest, async (question: Question): Promise<Reply> => {
    options.onContact();
    return { ...(await answer(question)), nowMs: monoMs() };
  });
}

function sendOnce(
  { request, deadlineMs }: { readonly request: Request; readonly deadlineMs: number },
  sessions: Sessions,
): Promise<Answer> {
  const sender = sessions.openSender(request, deadlineMs, { renews: false });
  return sender.send().finally(sender.close);
}

function startJob(
  { request, deadlineMs, t0Ms, everyMs, maxDelayMs }: Extract<Question, { op: "start" }>,
  sessions: Sessions,
  options: AgentOptions,
): Job {
  const { maxBuffered = MAX_BUFFERED } = options;
  const connections = Math.min(MAX_KEPT, Math.ceil(MAX_IDLE_MS / everyMs));
  const sender = sessions.openSender(request, deadlineMs, { connections, renews: true });
  const sampler = openLoop([{ t0Ms, everyMs, maxDelayMs }], monoMs(), undefined, MAX_TICK_MS);
  const buffer: Sample[] = [];
  let [first, inFlight] = [0, 0];
  let isStopped = false;
  let lastFailure: Answer | undefined;
  const failures = new Map<string, readonly [Answer, number]>();
  const noteFailure = (answer: Answer): void => {
    lastFailure = answer;
    const [, count = 0] = failures.get(answer.detail) ?? [];
    if (count > 0 || failures.size < MAX_REPLY_FAILURES)
      failures.set(answer.detail, [answer, count + 1]);
  };
  const forget = (count: number): void => {
    first += buffer.splice(0, Math.max(0, count)).length;
  };
  const keep = (taken: Sample): void => {
    if (buffer.push(taken) > maxBuffered) forget(Math.ceil(maxBuffered / 100));
  };
  const sample = async ({ n, dueMs }: Due): Promise<void> => {
    inFlight += 1;
    const answer = await sender.send();
    loop.observe();
    const doneMs = monoMs();
    const isOwnStall = answer.code !== SAMPLE.ok && sampler.overlapsStall(0, dueMs, doneMs);
    if (answer.code !== SAMPLE.ok) noteFailure(answer);
    keep([n, isOwnStall ? SAMPLE.notSampled : answer.code, Math.round((doneMs - dueMs) * 10) / 10]);
    inFlight -= 1;
    if (isStopped) stopSampling();
  };
  const stopSampling = (): void => {
    isStopped = true;
    loop.stopSending();
    options.expiry?.removeEventListener("abort", stopSampling);
    if (inFlight > 0) return;
    loop[Symbol.dispose]();
    sender.close();
  };
  const loop = runLoop(sampler, 0, {
    onDue: (due) => void sample(due),
    onNotSampled: ({ n }) => keep([n, SAMPLE.notSampled, 0]),
    onStall: () => undefined,
  });
  options.expiry?.addEventListener("abort", stopSampling, { once: true });
  return (from, stop) => {
    const hasExpired = options.expiry?.aborted === true;
    if (stop) stopSampling();
    forget(from - first);
    const samples = buffer.slice(0, MAX_REPLY_SAMPLES);
    const isDone = (stop || hasExpired) && inFlight === 0 && samples.length === buffer.length;
    const unread = [...failures.values()];
    failures.clear();
    return {
      shots: samples,
      next: first + samples.length,
      isDone,
      isExpired: isDone && hasExpired,
      lastFailure,
      failures: unread,
    };
  };
}
