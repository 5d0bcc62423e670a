// The only place that runs other programs to completion. Arguments are arrays and there is no
// shell, so nothing is interpreted.

import { existsSync } from "node:fs";
import { access, constants, writeFile } from "node:fs/promises";
import { delimiter } from "node:path";
import type { Readable, Writable } from "node:stream";
import { createError, FiredrillError, ProgramFailedError } from "../core/errors.ts";
import { cutAtWord } from "../text/cut-at-word.ts";
import { type Message, say, type Text } from "../text/say.ts";
import { redact, redactOutput } from "../util/redact.ts";
import { tiedArgv } from "./tied-process.ts";

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** The command and outcome of a finished program, safe for a journal or bug report. */
export interface ToolResult {
  readonly argv: readonly string[];
  readonly exitCode: number;
  readonly stdout: string;
  /** The last 4 KiB of stderr, with secrets redacted. */
  readonly stderrTail: string;
  readonly tookMs: number;
}

export interface ToolOptions {
  readonly cwd?: string;
  /** Added to our own environment. An undefined value unsets a variable. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Folders to search before our own PATH, in PATH format. */
  readonly pathFirst?: string;
  /** Timeout, after which the program gets SIGTERM, and SIGKILL five seconds later. */
  readonly timeoutMs: number;
  /** Returns the result of a failed program instead of throwing TOOL_FAILED. */
  readonly allowFailure?: boolean;
  /** Standard input, none by default. Pass secrets here, never as arguments. */
  readonly input?: string | Uint8Array | Readable;
  /** A file to use as standard input. */
  readonly inputFile?: string;
  /** A file that receives stdout, with no size limit. The result's `stdout` is then empty. */
  readonly outputFile?: string;
  /**
   * Runs in its own process group and session, so that Ctrl-C reaches only us and cannot interrupt
   * an undo. Linux also shares CPU by session (autogroup), so a busy program runs as fast as from a
   * shell and takes no time from the probes.
   */
  readonly ownGroup?: boolean;
  /** The user to run as. Needs root. */
  readonly owner?: Owner | undefined;
  /** Called with each line of stdout and stderr as it arrives. */
  readonly onLine?: (line: string) => void;
  /** Called with each line of stderr, before any secret is redacted. */
  readonly onErrorLine?: (line: string) => void;
  /** If false, only the tail of stderr is kept, so `onLine` can handle unlimited output. */
  readonly buffer?: boolean;
  /** Runs in its own process group and dies with us, even if we get SIGKILL. */
  readonly tied?: boolean;
  /**
   * Picks what an error quotes from the masked end of stderr, or of stdout if stderr is empty. By
   * default, an error quotes the last lines of stderr.
   */
  readonly quote?: (output: string) => string;
  /** The command line to show in results and errors, if the real one is wrapped. */
  readonly shownAs?: readonly string[];
}

/** A long-running program, driven through its standard streams. */
export interface RunningTool {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Settles when it has ended; never rejects. */
  readonly ended: Promise<{ readonly exitCode: number; readonly error: FiredrillError | null }>;
  /** Sends SIGKILL to the local process. */
  readonly kill: () => void;
}

const TAIL_CHARS = 4096;
const STDOUT_MAX_CHARS = 16 * 1024 * 1024;
const KILL_AFTER_MS = 5000;
/** The longest delay of Node's timers. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;

/**
 * Runs a program to completion. Throws TOOL_MISSING, TOOL_FAILED or TIMED_OUT, or the signal's
 * reason when aborted.
 */
export async function runTool(
  file: string,
  args: readonly string[],
  options: ToolOptions,
  signal: AbortSignal,
): Promise<ToolResult> {
  signal.throwIfAborted();
  // Loaded lazily, which saves `firedrill validate` about 100 ms.
  const { execa } = await import("execa");
  if (options.inputFile !== undefined) await access(options.inputFile, constants.R_OK);
  // Create it up front, so that it is private from the first byte.
  if (options.outputFile !== undefined) await writeFile(options.outputFile, "", { mode: 0o600 });
  const [program = file, ...rest] =
    options.tied === true ? tiedArgv([file, ...args]) : [file, ...args];
  let lastLines = "";
  const keepLast = (line: string): void => {
    if (lastLines.length > 32 * TAIL_CHARS) lastLines = lastLines.slice(-16 * TAIL_CHARS);
    lastLines += `${line}\n`;
  };
  const result = await execa(program, rest, {
    reject: false,
    ...streams(options, keepLast),
    cancelSignal: signal,
    // Callers pass the time that is left, and execa refuses a fraction.
    timeout: Math.min(Math.ceil(options.timeoutMs), MAX_TIMEOUT_MS),
    forceKillAfterDelay: KILL_AFTER_MS,
    maxBuffer: STDOUT_MAX_CHARS,
    ...processOptions(options),
  });
  signal.throwIfAborted();
  const argv = options.shownAs ?? [file, ...args];
  const stderrTail = outputTail(
    options.buffer === false ? lastLines.trimEnd() : text(result.stderr),
  );
  const quote = (): string =>
    options.quote?.(stderrTail.trim() || outputTail(text(result.stdout))) ?? stderrTail;
  if (result.timedOut) {
    throw createError(
      "TIMED_OUT",
      withLastLines(
        say`"${abbreviateArgv(argv)}" took longer than ${`${options.timeoutMs} ms`} and was killed`,
        quote(),
      ),
    );
  }
  if (result.exitCode === undefined && result.signal === undefined)
    throw startError(file, options, result.code, result.cause);
  const exitCode = result.exitCode ?? -1;
  const ended: ToolResult = {
    argv,
    exitCode,
    stdout: text(result.stdout),
    stderrTail,
    tookMs: Math.round(result.durationMs),
  };
  if (result.failed && options.allowFailure !== true)
    throw toolFailure({ ...ended, stderrTail: quote() }, result.signal);
  // A program can exit with 0 even though its input was truncated or its output lost.
  if (result.failed && exitCode === 0 && options.tied === true)
    throw result.cause instanceof Error ? result.cause : toolFailure(ended, result.signal);
  return ended;
}

export function toolFailure(
  { argv, exitCode, stderrTail }: ToolResult,
  killedBy?: string,
): FiredrillError {
  const how: Text = killedBy ?? say`exit code ${`${exitCode}`}`;
  const failed = withLastLines(say`"${abbreviateArgv(argv)}" ended with ${how}`, stderrTail);
  return new ProgramFailedError(
    killedBy === undefined ? exitCode : null,
    failed,
    say`run the same command by hand to see all of its output`,
  );
}

export function missingProgram(file: string, cause?: unknown): FiredrillError {
  return createError(
    "TOOL_MISSING",
    say`there is no program "${file}" on this machine`,
    say`install the missing program, or add its folder to PATH`,
    cause,
  );
}

/**
 * The tail of a program's output, safe for a journal. Redacts before truncating, or half a key
 * could survive.
 */
export function outputTail(output: string): string {
  return redactOutput(output.slice(-16 * TAIL_CHARS), process.env).slice(-TAIL_CHARS);
}

/**
 * Starts a program that runs until its stdin closes or it is killed. It gets its own process group
 * (see `ownGroup`).
 */
export async function startTool(file: string, args: readonly string[]): Promise<RunningTool> {
  const { execa } = await import("execa");
  const child = execa(file, args, {
    reject: false,
    buffer: false,
    stdin: "pipe",
    detached: true,
    forceKillAfterDelay: false,
  });
  // Ignore write errors after the program exits. `ended` reports the exit.
  child.stdin.on("error", () => undefined);
  const ended = (async () => {
    const result = await child;
    const started = result.exitCode !== undefined || result.signal !== undefined;
    return {
      exitCode: result.exitCode ?? -1,
      error: started ? null : startError(file, { timeoutMs: 0 }, result.code, result.cause),
    };
  })();
  return {
    stdin: child.stdin,
    stdout: child.stdout,
    stderr: child.stderr,
    ended,
    kill: () => child.kill("SIGKILL"),
  };
}

/** Formats a command line for pasting into a shell, with quoting and with secrets redacted. */
export function printArgv(argv: readonly string[]): string {
  return redact(
    argv
      .map((arg) => (/^[\w@%+=:,./-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", `'\\''`)}'`))
      .join(" "),
  );
}

/** The folders searched for a program, starting with `pathFirst`. */
export function programFolders(pathFirst = ""): readonly string[] {
  return joinPaths(pathFirst, process.env["PATH"] ?? "").split(delimiter);
}

function joinPaths(...paths: readonly string[]): string {
  return [...new Set(paths.flatMap((path) => path.split(delimiter)))]
    .filter((folder) => folder !== "")
    .join(delimiter);
}

type Transform = (line: unknown) => Generator;

function streams(
  { onLine, onErrorLine, input, inputFile, outputFile, buffer = true, tied }: ToolOptions,
  keepLast: (line: string) => void,
) {
  const tee = (
    ...listeners: readonly (((line: string) => void) | undefined)[]
  ): readonly Transform[] => {
    function* notify(line: unknown): Generator {
      for (const listener of listeners) listener?.(String(line));
      yield line;
    }
    return listeners.some((listener) => listener !== undefined) ? [notify] : [];
  };
  const stdin =
    input === undefined && inputFile === undefined ? ("ignore" as const) : ("pipe" as const);
  const stdout =
    outputFile === undefined ? ["pipe" as const, ...tee(onLine)] : { file: outputFile };
  const stderr = ["pipe" as const, ...tee(onLine, onErrorLine, buffer ? undefined : keepLast)];
  return {
    ...(input === undefined ? {} : { input }),
    ...(inputFile === undefined ? {} : { inputFile }),
    stdio:
      tied === true
        ? ([stdin, stdout, stderr, "pipe"] as const)
        : ([stdin, stdout, stderr] as const),
    buffer: { stdout: buffer && outputFile === undefined, stderr: buffer },
  };
}

function text(output: unknown): string {
  return typeof output === "string" ? output : "";
}

function abbreviateArgv(argv: readonly string[]): string {
  const text = printArgv(argv);
  return cutAtWord(text, 600);
}

export function startError(
  file: string,
  options: ToolOptions,
  code: string | undefined,
  cause: unknown,
): FiredrillError {
  if (options.cwd !== undefined && !existsSync(options.cwd)) {
    return createError(
      "DATA_DIR_UNUSABLE",
      say`cannot run "${file}" in "${options.cwd}": there is no such folder`,
      undefined,
      cause,
    );
  }
  if (code === "ENOENT") return missingProgram(file, cause);
  const why: Text =
    code === "EACCES" ? say`it is not executable` : (code ?? say`the system refused`);
  return createError(
    "TOOL_FAILED",
    say`"${file}" could not be started: ${why}`,
    say`check that the file is executable and in a format that this machine can run`,
    cause,
  );
}

function withLastLines(what: Message, stderr: string): Message {
  const items = stderr.trim().split("\n").slice(-5).join("\n").trim();
  return items === "" ? what : say`${what}: ${items}`;
}

/** The child's folder, environment, user and process group. */
export function processOptions(options: ToolOptions) {
  return {
    ...(options.cwd === undefined ? {} : { cwd: options.cwd }),
    env: {
      ...options.env,
      ...(options.pathFirst === undefined
        ? {}
        : { PATH: joinPaths(options.pathFirst, process.env["PATH"] ?? "") }),
    },
    ...options.owner,
    ...(options.ownGroup === true || options.tied === true ? { detached: true } : {}),
  };
}
