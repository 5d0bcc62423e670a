// One process of a target. It is started, stopped and paused on request, and each change is
// confirmed. It restarts automatically only if it is kept up, exited by itself, and was not asked
// to stop.

import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, mkdirSync, openSync } from "node:fs";
import { setPriority } from "node:os";
import { dirname } from "node:path";
import { createError, errorLine } from "../../../core/errors.ts";
import { say } from "../../../text/say.ts";
import { deadline, monoMs, sleep, wallNow } from "../../../util/clock.ts";
import { operatingSystem } from "../../../util/os/index.ts";
import { poll } from "../../../util/poll.ts";
import { processStartTime } from "../../../util/process-identity.ts";
import { serialQueue } from "../../../util/serial.ts";
import { type ProcessExit, startupError, within } from "../operations/process-waits.ts";
import { logSize, logTail } from "./log-tail.ts";
import { endsBefore, restartDelayMs } from "./restart-policy.ts";

const KILL_BUDGET_MS = 10_000;
const SIGNAL_BUDGET_MS = 5_000;
const SIGNAL_POLL_MS = 10;

export interface ProcessState {
  readonly name: string;
  /** The last requested state. */
  readonly desired: "up" | "down";
  readonly running: boolean;
  readonly paused: boolean;
  readonly pid: number | null;
  readonly startTime: string | null;
  /** The last exit; null before the first. */
  readonly exit: ProcessExit | null;
  /** Number of automatic restarts. */
  readonly restarts: number;
  /** Log offset in bytes at which the running process's output begins. */
  readonly logFrom: number;
}

export interface StartResult {
  /** False if it was already running. */
  readonly started: boolean;
  /**
   * Describes the immediate exit of a kept-up process, which is being restarted. Null if it is up.
   */
  readonly ended: string | null;
}

export interface SupervisedProcess {
  /** Its `paused` is as of the last request or `refresh`. */
  readonly state: () => ProcessState;
  /** Notices a pause or a resumption from outside. */
  readonly refresh: () => Promise<void>;
  /** Resolves when the process is up, as defined by its `ProcessKind`. */
  readonly start: (args: () => readonly string[], signal: AbortSignal) => Promise<StartResult>;
  /** Resolves when the process is gone; false if none was running. */
  readonly stop: (how: "term" | "kill", signal: AbortSignal) => Promise<boolean>;
  readonly pause: (signal: AbortSignal) => Promise<boolean>;
  readonly resume: (signal: AbortSignal) => Promise<boolean>;
}

/** Settings that differ between programs. */
export interface ProcessKind {
  /** As with kubelet, restart it when it exits unexpectedly, and kill it if SIGTERM times out. */
  readonly keptUp: boolean;
  /** Timeout from start until it listens on its port. */
  readonly listenBudgetMs: number;
  /** Interval between checks of its port. */
  readonly pollEveryMs: number;
  /**
   * It must also stay up for this long, since it may listen before validating its settings, or have
   * no port.
   */
  readonly settleMs: number;
  /** Timeout from SIGTERM until it exits. */
  readonly stopBudgetMs: number;
  /**
   * Nice value, 0 to 19. On a single machine, the measured processes must not starve the probes.
   */
  readonly niceness: number;
  /** Program name for the error about a failed start. */
  readonly program: string;
}

export interface ProcessOptions {
  readonly name: string;
  readonly kind: ProcessKind;
  readonly program: string;
  /** The port that it listens on once it is up, if any. */
  readonly port: number | null;
  readonly logFile: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly log: (line: string) => void;
  /** Called after every change of its actual or desired state. */
  readonly onChange: () => void;
}

interface Running {
  readonly child: ChildProcess;
  readonly pid: number;
  readonly startTime: string;
  readonly logFrom: number;
  readonly sinceMs: number;
  readonly exited: Promise<ProcessExit>;
}

/** Supervises a process that is not running yet. Requests run one at a time. */
export function superviseProcess(options: ProcessOptions): SupervisedProcess {
  const { name, kind, log } = options;
  const inTurn = serialQueue();
  let current: Running | null = null;
  let desired: "up" | "down" = "down";
  let exit: ProcessExit | null = null;
  let args: readonly string[] = [];
  let ends = 0;
  let restarts = 0;
  let waiting: AbortController | null = null;
  let paused: Running | null = null;
  const isPaused = async (): Promise<boolean> => {
    const running = current;
    if (running === null) return false;
    const state = await operatingSystem.readState(running.pid);
    if (state !== null) paused = state === "T" ? running : null;
    return paused === running;
  };

  const run = async (): Promise<Running> => {
    const running = await launch(options, args);
    current = running;
    void afterEnd(running);
    options.onChange();
    return running;
  };
  const afterEnd = async (running: Running): Promise<void> => {
    exit = await running.exited;
    if (current === running) current = null;
    options.onChange();
    if (kind.keptUp && desired === "up")
      void scheduleRestart(
        monoMs() - running.sinceMs,
        exit.signal ?? `exit code ${exit.code ?? "?"}`,
      );
  };
  const scheduleRestart = async (upMs: number, why: string): Promise<void> => {
    ends = endsBefore(ends, upMs);
    const delayMs = restartDelayMs(ends);
    ends += 1;
    log(
      `${name} ended by itself (${why}); it is started again ${delayMs === 0 ? "at once" : `in ${delayMs / 1000} s`}`,
    );
    const mine = new AbortController();
    waiting = mine;
    try {
      await sleep(delayMs, mine.signal);
    } catch {
      return;
    }
    await inTurn(async () => {
      if (mine.signal.aborted || desired !== "up" || current !== null) return;
      waiting = null;
      try {
        const { pid } = await run();
        restarts += 1;
        log(`${name} started again, pid ${pid}`);
      } catch (error) {
        void scheduleRestart(0, errorLine(error));
      }
    });
  };
  const cancelRestart = (): void => {
    waiting?.abort();
    waiting = null;
  };

  const start = async (signal: AbortSignal): Promise<StartResult> => {
    desired = "up";
    if (current !== null) {
      options.onChange();
      return { started: false, ended: null };
    }
    cancelRestart();
    ends = 0;
    const running = await run();
    const { port } = options;
    using budget = deadline(say`starting ${name}{@wait}`, kind.listenBudgetMs, signal);
    const ended = (): boolean => current !== running;
    if (port !== null) {
      const isUp = async (): Promise<true | undefined> =>
        ended() || (await operatingSystem.sockets.isListening(port, running.pid))
          ? true
          : undefined;
      await poll(isUp, { everyMs: kind.pollEveryMs, signal: budget.signal });
    }
    await Promise.race([sleep(kind.settleMs, signal), running.exited]);
    if (!ended()) return { started: true, ended: null };
    const failed = startupError(
      name,
      kind.program,
      await running.exited,
      logTail(options.logFile, running.logFrom, 5),
    );
    // Its dependencies may still start: a controller manager exits at once while no API server
    // responds.
    if (!kind.keptUp) throw failed;
    return { started: true, ended: failed.message };
  };
  const stop = async (how: "term" | "kill", signal: AbortSignal): Promise<boolean> => {
    desired = "down";
    cancelRestart();
    options.onChange();
    const running = current;
    if (running === null) return false;
    if (how === "term" && (await isPaused())) {
      throw createError(
        "TIMED_OUT",
        say`${name} is paused and cannot act on SIGTERM`,
        say`resume ${name} first, or kill it`,
      );
    }
    const kill = async (): Promise<void> => {
      running.child.kill("SIGKILL");
      await within(
        say`stopping ${name} (pid ${`${running.pid}`})`,
        KILL_BUDGET_MS,
        signal,
        running.exited,
      );
    };
    if (how === "kill") {
      await kill();
      return true;
    }
    running.child.kill("SIGTERM");
    try {
      await within(
        say`stopping ${name} (pid ${`${running.pid}`})`,
        kind.stopBudgetMs,
        signal,
        running.exited,
      );
    } catch (error) {
      if (!kind.keptUp || signal.aborted) throw error;
      await kill();
    }
    return true;
  };
  const sendSignal = async (
    what: "SIGSTOP" | "SIGCONT",
    running: Running,
    signal: AbortSignal,
  ): Promise<void> => {
    running.child.kill(what);
    using budget = deadline(say`sending ${what} to ${name}{@signal}`, SIGNAL_BUDGET_MS, signal);
    const wanted = what === "SIGSTOP";
    await poll(
      async () => (current !== running || (await isPaused()) === wanted ? true : undefined),
      {
        everyMs: SIGNAL_POLL_MS,
        signal: budget.signal,
      },
    );
  };
  return {
    state: () => ({
      name,
      desired,
      running: current !== null,
      paused: current !== null && paused === current,
      pid: current?.pid ?? null,
      startTime: current?.startTime ?? null,
      exit,
      restarts,
      logFrom: current?.logFrom ?? 0,
    }),
    refresh: async () => void (await isPaused()),
    start: (argsNow, signal) =>
      inTurn(async () => {
        signal.throwIfAborted();
        args = argsNow();
        return start(signal);
      }),
    stop: (how, signal) => inTurn(() => stop(how, signal)),
    pause: (signal) =>
      inTurn(async () => {
        const running = current;
        if (running === null) {
          throw createError(
            "TARGET_UNREACHABLE",
            say`${name} is not running and cannot be paused`,
            say`start ${name} first`,
          );
        }
        if (await isPaused()) return false;
        await sendSignal("SIGSTOP", running, signal);
        return true;
      }),
    resume: (signal) =>
      inTurn(async () => {
        const running = current;
        if (running === null || !(await isPaused())) return false;
        await sendSignal("SIGCONT", running, signal);
        return true;
      }),
  };
}

async function launch(options: ProcessOptions, args: readonly string[]): Promise<Running> {
  mkdirSync(dirname(options.logFile), { recursive: true, mode: 0o700 });
  const logFrom = logSize(options.logFile);
  const log = openSync(options.logFile, "a", 0o600);
  try {
    // Linux shares CPU by session (autogroup), so a busy member in its own session can't starve the
    // others. Niced processes stay in this session, since niceness only applies within one.
    const detached = options.kind.niceness === 0;
    // Not the execa wrapper: faults need the live process, to signal it and to see how it exits.
    const child = spawn(options.program, [...args], {
      stdio: ["ignore", log, log],
      env: options.env,
      detached,
    });
    const exited = new Promise<ProcessExit>((resolve) => {
      child.once("exit", (code, signal) => resolve({ code, signal, at: wallNow().toISOString() }));
    });
    await new Promise<void>((resolve, reject) => {
      child.once("spawn", () => resolve());
      child.once("error", (cause) => {
        const { program, kind } = options;
        const what = say`"${program}" cannot be run: ${cause.message}`;
        reject(
          createError(
            "TARGET_FAILED_TO_START",
            what,
            say`check that the ${kind.program} binary has not moved since the target was created`,
            cause,
          ),
        );
      });
    });
    const pid = child.pid ?? 0;
    if (options.kind.niceness > 0) lowerPriority(pid, options.kind.niceness);
    return {
      child,
      pid,
      startTime: processStartTime(pid) ?? "?",
      logFrom,
      sinceMs: monoMs(),
      exited,
    };
  } finally {
    closeSync(log);
  }
}

function lowerPriority(pid: number, niceness: number): void {
  try {
    setPriority(pid, niceness);
  } catch {
    // It has already exited, or the system forbids this. Sampling may then be sparser, which the
    // report mentions.
  }
}
