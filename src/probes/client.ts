// The runner's interface to the probe worker.

import type { DataLedgerCheck } from "../core/data/data-ledger.ts";
import { createError, errorText, FiredrillError } from "../core/errors.ts";
import type { ProbeRow, Sample, SentinelWrite } from "../core/records/event.ts";
import type { ProbeError } from "../core/records/probe-error.ts";
import { inheritedEnv } from "../system/tool-env.ts";
import { say, type Text } from "../text/say.ts";
import { bestEffort } from "../util/attempt.ts";
import { compileCacheEnv, programFile } from "../util/files/package-files.ts";
import { startThread, type Thread } from "../util/thread.ts";
import { type FromWorker, type ProbeSetup, sentinelPrefix, type ToWorker } from "./protocol.ts";

export interface ProbeEvents {
  readonly onSamples: (row: number, samples: readonly Sample[]) => void;
  readonly onSentinel: (writes: readonly SentinelWrite[]) => void;
  /** Our own process stalled. Times are ms since the run started. */
  readonly onStall: (fromMs: number, toMs: number) => void;
  /** Samples indicate that the cluster has just changed. */
  readonly onChange?: () => void;
  /** The reason a sample failed before the first fault. */
  readonly onFailure?: (probe: string, why: Text) => void;
  /** An error that a server gave: when it is first seen, and with its total at the end. */
  readonly onServerError?: (error: ProbeError) => void;
  readonly onAnswer?: (probe: string, answer: string, atMs: number) => void;
  readonly onClock?: (probe: string, errorMs: number) => void;
  readonly onLost?: (probe: string, why: Text) => void;
  readonly onDataLedger?: (check: DataLedgerCheck) => void;
  readonly onFenced?: () => void;
  /** The worker hit an error. Measuring continues if possible. */
  readonly onError: (line: Text) => void;
}

export interface ProbeRun {
  readonly rows: readonly ProbeRow[];
  /** Key prefix of the sentinel writer, or null without one. */
  readonly sentinelPrefix: string | null;
  /** Samples at the full rate for a few seconds, around the injection or undo of a fault. */
  readonly sampleAtFullRate: () => void;
  /** The same during the baseline, whose failures are still explained. */
  readonly expectFault?: () => void;
  /**
   * Stops sampling and waits for samples in flight. Idempotent. If the signal aborts, the worker is
   * terminated immediately.
   */
  readonly stop: (signal: AbortSignal) => Promise<void>;
}

/**
 * Inherits none of the runner's flags. DEP0123 is silenced because users can't act on it: gRPC
 * passes an IP address as the TLS server name, which Node deprecates and effectively ignores.
 */
const WORKER_ARGS = ["--disable-warning=DEP0123"];

function loadWorker(): Thread {
  return startThread(programFile("probes/worker"), {
    name: "firedrill-probes",
    execArgv: WORKER_ARGS,
    // A thread doesn't inherit the cache of compiled code, and would compile for 0.4 s.
    env: inheritedEnv(compileCacheEnv()),
  });
}

/** A worker that is loaded ahead of its run. Disposing ends it if it was not used. */
export interface PreloadedProbes extends Disposable {
  /** Like `startProbes`. The first call gets the loaded worker. */
  readonly start: typeof startProbes;
}

/** Loads a worker, which takes up to a second. It sends nothing until it is started. */
export function preloadProbes(): PreloadedProbes {
  let spare: Thread | null = loadWorker();
  const take = (): Thread | null => {
    const thread = spare;
    spare = null;
    return thread;
  };
  const discard = (): void => void take()?.end();
  spare.worker.once("error", discard);
  return {
    start: (...args) => startOnThread(() => take() ?? loadWorker(), ...args),
    [Symbol.dispose]: discard,
  };
}

/** Starts the worker. Resolves when connections are open and sample 0 is about to be sent. */
export function startProbes(
  options: ProbeSetup,
  events: ProbeEvents,
  signal: AbortSignal,
): Promise<ProbeRun> {
  return startOnThread(loadWorker, options, events, signal);
}

async function startOnThread(
  provideThread: () => Thread,
  options: ProbeSetup,
  events: ProbeEvents,
  signal: AbortSignal,
): Promise<ProbeRun> {
  signal.throwIfAborted();
  const { worker, end } = provideThread();
  worker.postMessage({ type: "start", setup: options } satisfies ToWorker, []);
  const ready = Promise.withResolvers<readonly ProbeRow[]>();
  const ended = Promise.withResolvers<void>();
  let stopping = false;
  worker.on("message", (message: FromWorker) => {
    if (message.type === "ready") ready.resolve(message.rows);
    else if (message.type === "stopped") ended.resolve();
    else if (message.type === "error") {
      ready.reject(startFailure(message.line, message.advice));
      events.onError(message.line);
    } else forwardMeasurement(message, events);
  });
  worker.on("error", (error) => {
    ready.reject(startFailure(errorText(error)));
    ended.resolve();
    events.onError(errorText(error));
  });
  worker.on("exit", () => {
    ready.reject(startFailure(say`the worker ended early`));
    ended.resolve();
    if (!stopping)
      events.onError(say`the probe worker ended early; nothing was sampled after that`);
  });
  const abandon = (): void => {
    ready.reject(signal.reason instanceof Error ? signal.reason : new Error(String(signal.reason)));
    ended.resolve();
  };
  signal.addEventListener("abort", abandon, { once: true });
  // Nothing awaits this promise once the worker is ready.
  void bestEffort(ready.promise);

  const sampleAtFullRate = (): void =>
    worker.postMessage({ type: "sampleAtFullRate" } satisfies ToWorker, []);
  const stop = async (stopSignal: AbortSignal): Promise<void> => {
    stopping = true;
    worker.postMessage({ type: "stop" } satisfies ToWorker, []);
    const giveUp = (): void => ended.resolve();
    if (stopSignal.aborted) giveUp();
    stopSignal.addEventListener("abort", giveUp, { once: true });
    await ended.promise;
    stopSignal.removeEventListener("abort", giveUp);
    await end();
  };

  try {
    const rows = await ready.promise;
    const hasSentinel = options.sentinel !== null && options.connection.members.length > 0;
    return {
      rows,
      sentinelPrefix: hasSentinel ? sentinelPrefix(options.runId) : null,
      sampleAtFullRate,
      expectFault: () => worker.postMessage({ type: "faultAhead" } satisfies ToWorker, []),
      stop,
    };
  } catch (error) {
    stopping = true;
    await end();
    throw error;
  } finally {
    signal.removeEventListener("abort", abandon);
  }
}

function startFailure(
  why: Text,
  advice: Text = say`check that the target is up; no fault has been injected`,
): FiredrillError {
  return createError("TARGET_UNREACHABLE", say`the probes could not start: ${why}`, advice);
}

function forwardMeasurement(
  message: Exclude<FromWorker, { type: "ready" | "stopped" | "error" }>,
  events: ProbeEvents,
): void {
  switch (message.type) {
    case "batch":
      forwardBatch(message, events);
      return;
    case "stall":
      events.onStall(message.fromMs, message.toMs);
      return;
    case "changed":
      events.onChange?.();
      return;
    case "failure":
      events.onFailure?.(message.probe, message.why);
      return;
    case "serverError":
      events.onServerError?.(message.error);
      return;
    case "answer":
      events.onAnswer?.(message.probe, message.answer, message.atMs);
      return;
    case "clock":
      events.onClock?.(message.probe, message.errorMs);
      return;
    case "lost":
      events.onLost?.(message.probe, message.why);
      return;
    case "ledger":
      events.onDataLedger?.(message.check);
      return;
    case "fenced":
      events.onFenced?.();
      return;
  }
}

function forwardBatch(
  { samples, writes }: Extract<FromWorker, { type: "batch" }>,
  events: ProbeEvents,
): void {
  for (const { row, shots } of samples) events.onSamples(row, shots);
  if (writes.length > 0) events.onSentinel(writes);
}
