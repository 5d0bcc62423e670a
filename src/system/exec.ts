// The one place that runs other programs to their end. Arguments are arrays: there is no shell, so nothing is ever interpreted.
import { existsSync } from "node:fs";
import { access, constants, writeFile } from "node:fs/promises";
import { delimiter } from "node:path";
import type { Readable, Writable } from "node:stream";
import { errorOf, FiredrillError } from "../core/errors.ts";
import { type Message, say, type Text } from "../text/say.ts";
import { redact, redactOutput } from "../util/redact.ts";
import { tiedArgv } from "./tied-process.ts";

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** A program that ended: what was run and what came of it, fit for a journal or a bug report. */
export interface ToolResult {
  readonly argv: readonly string[];
  readonly exitCode: number;
  readonly stdout: string;
  /** The last 4 KiB of standard error, secrets taken out. */
  readonly stderrTail: string;
  readonly tookMs: number;
}

export interface ToolOptions {
  readonly cwd?: string;
  /** Added to our own environment; an undefined value takes a variable away. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Folders to look for programs in before those of our own PATH, as PATH lists them. */
  readonly pathFirst?: string;
  /** Longest the program may run, in milliseconds; then it gets SIGTERM, and SIGKILL five seconds later. */
  readonly timeoutMs: number;
  /** Gives the result of a program that ended with an error instead of throwing TOOL_FAILED. */
  readonly allowFailure?: boolean;
  /** Its standard input; by default there is none. Secrets go here, never into arguments. */
  readonly input?: string | Uint8Array | Readable;
  /** A file that is its standard input. */
  readonly inputFile?: string;
  /** A file that takes its standard output, so that any size passes; `stdout` of the result is then empty. */
  readonly outputFile?: string;
  /**
   * In a process group and session of its own: a Ctrl-C at the terminal is for us to act upon, and must not end what an undo is running. Linux shares out the
   * processor by session (autogroup), so what has much to do runs as fast as from a shell, and takes no time from the probes.
   */
  readonly ownGroup?: boolean;
  /** Whom it runs as; only root can choose. */
  readonly owner?: Owner | undefined;
  /** Told each line of its standard output and error as it comes. */
  readonly onLine?: (line: string) => void;
  /** False keeps no output but the end of standard error, so that any amount passes `onLine`. */
  readonly buffer?: boolean;
  /** It ends when we do, also by SIGKILL, and has a process group of its own. */
  readonly tied?: boolean;
  /** The command line for results and errors, where the real one is wrapped in another. */
  readonly shownAs?: readonly string[];
}

/** A program that stays, spoken to through its standard streams. */
export interface RunningTool {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Settles when it has ended; never rejects. */
  readonly ended: Promise<{ readonly exitCode: number; readonly error: FiredrillError | null }>;
  /** SIGKILL to the program on this machine. */
  readonly kill: () => void;
}

const TAIL_CHARS = 4096;
const STDOUT_MAX_CHARS = 16 * 1024 * 1024;
const KILL_AFTER_MS = 5000;

/** Runs a program to its end. Throws TOOL_MISSING, TOOL_FAILED or TIMED_OUT, or the signal's reason when aborted. */
export async function runTool(file: string, args: readonly string[], options: ToolOptions, signal: AbortSignal): Promise<ToolResult> {
  signal.throwIfAborted();
  // Loaded when first needed: it costs a tenth of a second that `firedrill validate` does not have to spend.
  const { execa } = await import("execa");
  if (options.inputFile !== undefined) await access(options.inputFile, constants.R_OK);
  // Made first, so that it is private from its first byte on.
  if (options.outputFile !== undefined) await writeFile(options.outputFile, "", { mode: 0o600 });
  const [program = file, ...rest] = options.tied === true ? tiedArgv([file, ...args]) : [file, ...args];
  let lastLines = "";
  const keepLast = (line: string): void => {
    lastLines = `${lastLines.length > 32 * TAIL_CHARS ? lastLines.slice(-16 * TAIL_CHARS) : lastLines}${line}\n`;
  };
  const result = await execa(program, rest, {
    reject: false,
    ...streams(options, keepLast),
    cancelSignal: signal,
    timeout: options.timeoutMs,
    forceKillAfterDelay: KILL_AFTER_MS,
    maxBuffer: STDOUT_MAX_CHARS,
    ...(options.cwd === undefined ? {} : { cwd: options.cwd }),
    env: { ...options.env, ...(options.pathFirst === undefined ? {} : { PATH: joinPaths(options.pathFirst, process.env["PATH"] ?? "") }) },
    ...options.owner,
    ...(options.ownGroup === true || options.tied === true ? { detached: true } : {}),
  });
  signal.throwIfAborted();
  const argv = options.shownAs ?? [file, ...args];
  const stderrTail = outputTail(options.buffer === false ? lastLines.trimEnd() : text(result.stderr));
  if (result.timedOut) {
    throw errorOf(
      "TIMED_OUT",
      withLastLines(say`"${shown(argv)}" took longer than ${`${options.timeoutMs} ms`} and was ended`, stderrTail),
    );
  }
  if (result.exitCode === undefined && result.signal === undefined) throw notStarted(file, options, result.code, result.cause);
  const exitCode = result.exitCode ?? -1;
  const ended: ToolResult = { argv, exitCode, stdout: text(result.stdout), stderrTail, tookMs: Math.round(result.durationMs) };
  if (result.failed && options.allowFailure !== true) throw toolFailure(ended, result.signal);
  // A program that got only a part of its input, or whose output was lost, may well exit with 0.
  if (result.failed && exitCode === 0 && options.tied === true)
    throw result.cause instanceof Error ? result.cause : toolFailure(ended, result.signal);
  return ended;
}

export function toolFailure({ argv, exitCode, stderrTail }: ToolResult, killedBy?: string): FiredrillError {
  const how: Text = killedBy ?? say`exit code ${`${exitCode}`}`;
  const failed = withLastLines(say`"${shown(argv)}" ended with ${how}`, stderrTail);
  return errorOf("TOOL_FAILED", failed, say`run the same command by hand to see all of its output`);
}

export function missingProgram(file: string, cause?: unknown): FiredrillError {
  return errorOf("TOOL_MISSING", say`there is no program "${file}" on this machine`, say`install it, or put it on PATH`, cause);
}

/** The end of what a program printed, fit for a journal. It is cut after the redaction, or half a key would stay. */
export function outputTail(output: string): string {
  return redactOutput(output.slice(-16 * TAIL_CHARS), process.env).slice(-TAIL_CHARS);
}

/** Starts a program that stays until its standard input ends, or it is killed. It is in a process group of its own (see `ownGroup`). */
export async function startTool(file: string, args: readonly string[]): Promise<RunningTool> {
  const { execa } = await import("execa");
  const child = execa(file, args, { reject: false, buffer: false, stdin: "pipe", detached: true, forceKillAfterDelay: false });
  // Writing to a program that has just ended is no event of its own: `ended` tells.
  child.stdin.on("error", () => undefined);
  const ended = (async () => {
    const result = await child;
    const started = result.exitCode !== undefined || result.signal !== undefined;
    return { exitCode: result.exitCode ?? -1, error: started ? null : notStarted(file, { timeoutMs: 0 }, result.code, result.cause) };
  })();
  return { stdin: child.stdin, stdout: child.stdout, stderr: child.stderr, ended, kill: () => child.kill("SIGKILL") };
}

/** A command line that can be pasted into a shell: every argument that needs quotes has them, and secrets are taken out. */
export function printArgv(argv: readonly string[]): string {
  return redact(argv.map((arg) => (/^[\w@%+=:,./-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", `'\\''`)}'`)).join(" "));
}

/** Where a program is looked for by its name, with `pathFirst` of the options. */
export function programFolders(pathFirst = ""): readonly string[] {
  return joinPaths(pathFirst, process.env["PATH"] ?? "").split(delimiter);
}

function joinPaths(...paths: readonly string[]): string {
  return [...new Set(paths.flatMap((path) => path.split(delimiter)))].filter((folder) => folder !== "").join(delimiter);
}

type Transform = (line: unknown) => Generator;

function streams({ onLine, input, inputFile, outputFile, buffer = true, tied }: ToolOptions, keepLast: (line: string) => void) {
  const tee = (...listeners: readonly (((line: string) => void) | undefined)[]): readonly Transform[] => {
    function* tell(line: unknown): Generator {
      for (const listener of listeners) listener?.(String(line));
      yield line;
    }
    return listeners.some((listener) => listener !== undefined) ? [tell] : [];
  };
  const stdin = input === undefined && inputFile === undefined ? ("ignore" as const) : ("pipe" as const);
  const stdout = outputFile === undefined ? ["pipe" as const, ...tee(onLine)] : { file: outputFile };
  const stderr = ["pipe" as const, ...tee(onLine, buffer ? undefined : keepLast)];
  return {
    ...(input === undefined ? {} : { input }),
    ...(inputFile === undefined ? {} : { inputFile }),
    stdio: tied === true ? ([stdin, stdout, stderr, "pipe"] as const) : ([stdin, stdout, stderr] as const),
    buffer: { stdout: buffer && outputFile === undefined, stderr: buffer },
  };
}

function text(output: unknown): string {
  return typeof output === "string" ? output : "";
}

function shown(argv: readonly string[]): string {
  const text = printArgv(argv);
  return text.length > 600 ? `${text.slice(0, 600)}…` : text;
}

function notStarted(file: string, options: ToolOptions, code: string | undefined, cause: unknown): FiredrillError {
  if (options.cwd !== undefined && !existsSync(options.cwd)) {
    return errorOf("DATA_DIR_UNUSABLE", say`cannot run "${file}" in "${options.cwd}": there is no such folder`, undefined, cause);
  }
  if (code === "ENOENT") return missingProgram(file, cause);
  const why: Text = code === "EACCES" ? say`it is not executable` : (code ?? say`the system refused`);
  return errorOf("TOOL_FAILED", say`"${file}" could not be started: ${why}`, say`check the file's mode and format`, cause);
}

function withLastLines(what: Message, stderr: string): Message {
  const items = stderr.trim().split("\n").slice(-5).join("\n").trim();
  return items === "" ? what : say`${what}: ${items}`;
}
