// A POSIX shell on another machine that stays open, so that asking costs milliseconds and not the start of a program. What it runs is our own
// script text; what varies reaches it as quoted words, which it can only read as values.

import { errorOf, FiredrillError } from "../core/errors.ts";
import { say } from "../text/say.ts";
import { DeadlineError, deadline, monoMs } from "../util/clock.ts";
import { type Deferred, deferred } from "../util/deferred.ts";
import { randomHex } from "../util/random.ts";
import { type RunningTool, startTool } from "./exec.ts";

/** What a script came to. */
export interface ScriptResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly tookMs: number;
}

/** Thrown when the shell went away; `said` is what the program that leads to it printed on standard error. */
export class SessionLost extends Error {
  readonly said: string;
  constructor(said: string) {
    super(said === "" ? "the shell ended" : said);
    this.name = "SessionLost";
    this.said = said;
  }
}

/**
 * Marks begin and end of each answer on both streams: nothing else that is printed can be taken for one. The script runs in a shell of its own
 * (variables, `cd` and `exit` end with it), and cannot eat the requests that follow it on standard input.
 */
const PREAMBLE = `fd() {
fd_m=$1; fd_t=$2; shift 2
printf '%s<\\n' "$fd_m"; printf '%s<\\n' "$fd_m" >&2
(eval "$fd_t") </dev/null
fd_c=$?
printf '\\n%s>%d\\n' "$fd_m" "$fd_c"; printf '\\n%s>\\n' "$fd_m" >&2
}
`;
/** $$ stays the shell's own pid in the shell that a script runs in. */
const OWN_GROUP = `read -r fd_l <"/proc/$$/stat" && set -- \${fd_l##*) } && echo "$3"`;
const MAX_BYTES = 64 * 1024 * 1024;
const TAIL = 96;

/** One shell; one request at a time. */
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
   * Starts the program that leads to the shell, e.g. `docker exec -i NODE sh`, and waits for the shell to answer. `setup`: lines of shell for
   * everything that it will run, such as a PATH.
   */
  static async open(file: string, args: readonly string[], timeoutMs: number, signal: AbortSignal, setup = ""): Promise<ShellSession> {
    const session = new ShellSession(await startTool(file, args), setup);
    try {
      session.#group = Number((await session.run(OWN_GROUP, [], timeoutMs, signal)).stdout.trim());
    } catch (error) {
      session.close();
      throw error;
    }
    return session;
  }

  /** The shell's process group on its machine: what hangs in it can be ended from outside, also when the shell itself is gone. */
  get group(): number | null {
    return this.#group;
  }

  /** A script did not end in its time, and may go on where it runs. */
  get timedOut(): boolean {
    return this.#timedOut;
  }

  /** False once it is of no more use. */
  get alive(): boolean {
    return this.#lost === null;
  }

  /** Throws SessionLost when the shell is gone, DeadlineError when time is up, the signal's reason when aborted; it is of no use after any of these. */
  async run(script: string, args: readonly string[], timeoutMs: number, signal: AbortSignal): Promise<ScriptResult> {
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
      return { exitCode, stdout: request.out.text(), stderr: request.err.text(), tookMs: Math.round(monoMs() - startedAt) };
    } catch (error) {
      this.#timedOut = error instanceof DeadlineError;
      this.#lost ??= new SessionLost(error instanceof DeadlineError ? "it did not answer in time" : "it was given up");
      this.close();
      throw error;
    } finally {
      budget.signal.removeEventListener("abort", stop);
      this.#current = null;
    }
  }

  /** Lets go of the shell. */
  close(): void {
    this.#lost ??= new SessionLost("it was closed");
    this.#tool.stdin.end();
    this.#tool.kill();
  }

  async #watch(): Promise<void> {
    const { error } = await this.#tool.ended;
    const said = (this.#current === null ? this.#noise : this.#current.err.text()).trim();
    this.#lost ??= error ?? new SessionLost(said);
    this.#current?.settled.reject(this.#lost);
  }
}

/** What is between the two marks on one stream. */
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
    // The mark may come in two pieces; looking only where it can be keeps a long answer from being searched again and again.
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
  readonly settled: Deferred<number> = deferred<number>();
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
      this.settled.reject(errorOf("TOOL_FAILED", say`a script printed more than ${`${MAX_BYTES / 1024 / 1024} MiB`} and was ended`));
    this.out = new Answer(
      mark,
      (code) => {
        exitCode = code;
        ended();
      },
      tooMuch,
    );
    this.err = new Answer(mark, ended, tooMuch);
    // A session that is lost while nobody waits any more is not an unhandled rejection.
    this.settled.promise.catch(() => undefined);
  }
}

/** A word that a POSIX shell reads as exactly this text: inside single quotes nothing but a single quote means anything. */
export function quote(word: string): string {
  if (word.includes("\0")) throw errorOf("USAGE", say`an argument holds a zero byte`);
  return `'${word.replaceAll("'", `'\\''`)}'`;
}

function asError(reason: unknown): Error {
  return reason instanceof Error ? reason : new Error(String(reason));
}
