// A persistent POSIX shell on another machine, so that a command takes milliseconds instead of a
// process start. It runs only our own script text. Variable data is passed as quoted words and
// never interpreted.

import { createError, FiredrillError } from "../core/errors.ts";
import { say } from "../text/say.ts";
import { bestEffort } from "../util/attempt.ts";
import { DeadlineError, deadline, monoMs } from "../util/clock.ts";
import { randomHex } from "../util/random.ts";
import { type RunningTool, startTool } from "./exec.ts";
import { readScript } from "./read-script.ts";

export interface ScriptResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly tookMs: number;
}

/** Thrown when the shell is gone. `stderr` is that of the program that connects to it. */
export class SessionLost extends Error {
  readonly stderr: string;
  constructor(stderr: string) {
    super(stderr === "" ? "the shell ended" : stderr);
    this.name = "SessionLost";
    this.stderr = stderr;
  }
}

/**
 * Brackets each response with unique markers on both streams. The script runs in a subshell, so
 * variables, `cd` and `exit` don't persist, and it cannot consume later requests from stdin.
 */
const PREAMBLE = readScript(import.meta.url, "shell-session.sh");
/** In a subshell, $$ is still the parent shell's pid. */
const OWN_GROUP = `read -r fd_l <"/proc/$$/stat" && set -- \${fd_l##*) } && echo "$3"`;
const MAX_BYTES = 64 * 1024 * 1024;
const TAIL = 96;

/** A shell that serves one request at a time. */
export class ShellSession {
  readonly #tool: RunningTool;
  #group: number | null = null;
  #lost: SessionLost | FiredrillError | null = null;
  #current: Request | null = null;
  #noise = "";
  #timedOut = false;

  private constructor(tool: RunningTool, setup: string) {
    this.#tool = tool;
    tool.stdin.write(`${PREAMBLE}${setup}`);
    tool.stdout.on("data", (chunk: Buffer) => this.#current?.out.take(chunk));
    tool.stderr.on("data", (chunk: Buffer) => {
      if (this.#current === null) this.#noise = (this.#noise + chunk.toString()).slice(-2048);
      else this.#current.err.take(chunk);
    });
    void this.#watch();
  }

  /**
   * Starts the program that connects to the shell, e.g. `docker exec -i NODE sh`, and waits for a
   * response. `setup` is shell code that applies to all scripts, such as setting PATH.
   */
  static async open(
    file: string,
    args: readonly string[],
    timeoutMs: number,
    signal: AbortSignal,
    setup = "",
  ): Promise<ShellSession> {
    const session = new ShellSession(await startTool(file, args), setup);
    try {
      session.#group = Number((await session.run(OWN_GROUP, [], timeoutMs, signal)).stdout.trim());
    } catch (error) {
      session.close();
      throw error;
    }
    return session;
  }

  /**
   * The shell's process group on its machine. Use it to kill hung scripts from outside, even after
   * the shell is gone.
   */
  get group(): number | null {
    return this.#group;
  }

  /** Whether a script timed out. It may still be running remotely. */
  get timedOut(): boolean {
    return this.#timedOut;
  }

  /** False once the session is unusable. */
  get alive(): boolean {
    return this.#lost === null;
  }

  /**
   * Throws SessionLost if the shell is gone, DeadlineError on timeout, or the signal's reason on
   * abort. Each of these ends the session.
   */
  async run(
    script: string,
    args: readonly string[],
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<ScriptResult> {
    if (this.#lost !== null) throw this.#lost;
    if (this.#current !== null) throw new Error("one request at a time");
    const words = [script, ...args].map(quote).join(" ");
    const mark = `fd-${randomHex(8)}`;
    const request = new Request(mark);
    this.#current = request;
    using budget = deadline(say`a script`, timeoutMs, signal);
    const stop = (): void => request.settled.reject(asError(budget.signal.reason));
    budget.signal.addEventListener("abort", stop, { once: true });
    const startedAt = monoMs();
    try {
      budget.signal.throwIfAborted();
      this.#tool.stdin.write(`fd ${mark} ${words}\n`);
      const exitCode = await request.settled.promise;
      return {
        exitCode,
        stdout: request.out.text(),
        stderr: request.err.text(),
        tookMs: Math.round(monoMs() - startedAt),
      };
    } catch (error) {
      this.#timedOut = error instanceof DeadlineError;
      this.#lost ??= new SessionLost(
        error instanceof DeadlineError ? "it did not answer in time" : "it was cancelled",
      );
      this.close();
      throw error;
    } finally {
      budget.signal.removeEventListener("abort", stop);
      this.#current = null;
    }
  }

  close(): void {
    this.#lost ??= new SessionLost("it was closed");
    this.#tool.stdin.end();
    this.#tool.kill();
  }

  async #watch(): Promise<void> {
    const { error } = await this.#tool.ended;
    const stderr = (this.#current === null ? this.#noise : this.#current.err.text()).trim();
    this.#lost ??= error ?? new SessionLost(stderr);
    this.#current?.settled.reject(this.#lost);
  }
}

/** Collects the output between the two markers on one stream. */
class Answer {
  readonly #begin: Buffer;
  readonly #before: Buffer;
  readonly #end: RegExp;
  readonly #onEnd: (code: number) => void;
  readonly #onTooMuch: () => void;
  #chunks: Buffer[] = [];
  #size = 0;
  #tail = "";
  #ended = false;

  constructor(mark: string, onEnd: (code: number) => void, onTooMuch: () => void) {
    this.#begin = Buffer.from(`${mark}<\n`);
    this.#before = Buffer.from(`\n${mark}>`);
    this.#end = new RegExp(`\\n${mark}>(\\d*)\\n`);
    this.#onEnd = onEnd;
    this.#onTooMuch = onTooMuch;
  }

  take(chunk: Buffer): void {
    if (this.#ended) return;
    this.#chunks.push(chunk);
    this.#size += chunk.length;
    // The marker may span two chunks. Search only the recent part, so that long output is not
    // rescanned.
    const recent = this.#tail + chunk.toString("latin1");
    this.#tail = recent.slice(-TAIL);
    const end = this.#end.exec(recent);
    if (end !== null) {
      this.#ended = true;
      this.#onEnd(Number(end[1]));
    } else if (this.#size > MAX_BYTES) {
      this.#ended = true;
      this.#onTooMuch();
    }
  }

  text(): string {
    const all = Buffer.concat(this.#chunks);
    const begin = all.indexOf(this.#begin);
    const body = begin === -1 ? all : all.subarray(begin + this.#begin.length);
    const end = body.lastIndexOf(this.#before);
    return (end === -1 ? body : body.subarray(0, end)).toString();
  }
}

class Request {
  readonly settled: PromiseWithResolvers<number> = Promise.withResolvers<number>();
  readonly out: Answer;
  readonly err: Answer;

  constructor(mark: string) {
    let open = 2;
    let exitCode = -1;
    const ended = (): void => {
      open -= 1;
      if (open === 0) this.settled.resolve(exitCode);
    };
    const tooMuch = (): void =>
      this.settled.reject(
        createError(
          "TOOL_FAILED",
          say`a script printed more than ${`${MAX_BYTES / 1024 / 1024} MiB`} and was killed`,
        ),
      );
    this.out = new Answer(
      mark,
      (code) => {
        exitCode = code;
        ended();
      },
      tooMuch,
    );
    this.err = new Answer(mark, ended, tooMuch);
    // Avoids an unhandled rejection if the session is lost with no caller waiting.
    void bestEffort(this.settled.promise);
  }
}

/** Quotes a word for a POSIX shell. Inside single quotes, only the single quote is special. */
export function quote(word: string): string {
  if (word.includes("\0")) throw createError("USAGE", say`an argument contains a NUL byte`);
  return `'${word.replaceAll("'", `'\\''`)}'`;
}

function asError(reason: unknown): Error {
  return reason instanceof Error ? reason : new Error(String(reason));
}
