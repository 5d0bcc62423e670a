// The entry point of the command line, and the only place that connects it to the real streams.

import { AsyncLocalStorage } from "node:async_hooks";
import { setMaxListeners } from "node:events";
import { fstatSync, writeSync } from "node:fs";
import { isatty } from "node:tty";
import type { Io, Sink } from "../app/io.ts";
import { processContext } from "../app/process-context.ts";
import { FiredrillError } from "../core/errors.ts";
import { missingFeature } from "../core/missing-feature.ts";
import { EXIT } from "../core/outcome.ts";
import { messageText } from "../text/say.ts";
import { systemCode, writeAdvice } from "../util/files/write-error.ts";
import { redactValues } from "../util/redact.ts";
import { findSecrets } from "../util/secrets/find.ts";
import { addSecrets, withSecrets } from "../util/secrets/known.ts";
import { inertText } from "../util/terminal-text.ts";
import { version } from "../util/version.ts";
import { selectedBucket } from "./bucket/options.ts";
import { type Command, type CommandHelp, parseOptions } from "./command.ts";
import { findCommand, groups, splitCommand } from "./commands/index.ts";
import { commandHelp, fullOverview, groupHelp, overview } from "./help.ts";
import { wrapLines, wrapUnlessData } from "./print/wrap-lines.ts";
import { renderError } from "./render-error.ts";
import { terminalPrompt } from "./terminal-prompt.ts";

type ProcessIo = Omit<Io, "reporter">;

/** Runs the command line of this process and sets its exit code. */
export async function main(): Promise<void> {
  // All machines and servers are queried at once, and Node warns of a leak above ten listeners.
  setMaxListeners(0);
  requireWorkingFolder();
  let outputError: unknown = null;
  const io = processIo((error) => (outputError ??= error));
  const code = await runCli(process.argv.slice(2), io);
  process.exitCode = code;
  // Exit explicitly, so an open worker or socket cannot keep a finished command alive. Wait a tick,
  // because a stream emits its error just after the callback.
  process.stdout.write("", () =>
    setImmediate(() => process.exit(finalExitCode(code, outputError))),
  );
}

/** A CI job may have deleted its shell's working directory. */
function requireWorkingFolder(): void {
  try {
    process.cwd();
  } catch {
    process.stderr.write(
      "firedrill: the working folder no longer exists\n  next: change to another folder; firedrill recover works from any\n",
    );
    process.exit(EXIT.inconclusive);
  }
}

/**
 * Adjusts the exit code if standard output failed. A closed pipe (`| head`) is fine, but a full
 * disk is not.
 */
function finalExitCode(code: number, outputError: unknown): number {
  const why = systemCode(outputError);
  if (outputError === null || why === "EPIPE") return code;
  process.stderr.write(
    `firedrill: standard output could not be written${why === null ? "" : ` (${why})`}: the output is incomplete\n  next: ${messageText(writeAdvice(why))}\n`,
  );
  return code === EXIT.passed ? EXIT.inconclusive : code;
}

/** Runs one command line; never throws. */
export function runCli(argv: readonly string[], real: ProcessIo): Promise<number> {
  // Only the playbook tells whether a parameter is a secret, or the name of a Secret.
  const flags = argv.filter((arg, at) => !arg.startsWith("--set=") && argv[at - 1] !== "--set");
  return withSecrets(real.env, () => {
    addSecrets(findSecrets(flags));
    return dispatch(argv, {
      ...real,
      stdout: guardSink(real.stdout),
      stderr: guardSink(real.stderr),
      ask: (question, signal) => real.ask(redactValues(question), signal),
    });
  });
}

async function dispatch(argv: readonly string[], raw: ProcessIo): Promise<number> {
  const io = { ...raw, stdout: wrapLines(raw.stdout), stderr: wrapLines(raw.stderr) };
  let asked: { readonly help: CommandHelp; readonly args: readonly string[] } | null = null;
  try {
    const [name, second] = argv;
    const wantsAll = second === "--all";
    if (
      name === undefined ||
      name === "--help" ||
      name === "-h" ||
      (name === "help" && (argv.length === 1 || wantsAll))
    ) {
      io.stdout.write((wantsAll ? fullOverview : overview)(io.stdout.columns));
      return name === undefined ? EXIT.usage : EXIT.passed;
    }
    if (name === "--version" || name === "-V") {
      io.stdout.write(`firedrill ${version()}\n`);
      return EXIT.passed;
    }
    const { name: called, args } = splitCommand(name === "help" ? argv.slice(1) : argv);
    if (
      groups.includes(called) &&
      (name === "help" || args.includes("--help") || args.includes("-h"))
    ) {
      io.stdout.write(groupHelp(called, io.stdout.columns));
      return EXIT.passed;
    }
    const command = await findCommand(called);
    if (name === "help" || wantsHelp(command, args)) {
      io.stdout.write(commandHelp(command.help, io.stdout.columns));
      return EXIT.passed;
    }
    asked = { help: command.help, args };
    const { terminalReporter } = await import("./progress/reporter.ts");
    const stdout = wrapUnlessData(raw.stdout, command.help, args);
    return await runCommand(command, args, { ...io, stdout, reporter: terminalReporter });
  } catch (error) {
    if (asked === null) return renderError(error, io);
    const { errorLanguage } = await import("./lang.ts");
    return renderError(error, io, await errorLanguage(io, asked.help, asked.args));
  }
}

/** Everything that a command prints passes here, after it was wrapped. */
function guardSink(sink: Sink): Sink {
  return {
    // Signals and threads call back from outside the command, which knows the secrets.
    write: AsyncLocalStorage.bind((text: string) => sink.write(inertText(redactValues(text)))),
    isTerminal: sink.isTerminal === true,
    get columns() {
      return sink.columns;
    },
  };
}

async function runCommand(command: Command, args: readonly string[], io: Io): Promise<number> {
  if (command.bucket === undefined) return await command.run(args, io);
  const url = selectedBucket(command.help, parseOptions(command.help, args), io);
  if (url === null) return await command.run(args, io);
  const { featureCommandParts } = await import("../features/joined/command-parts.ts");
  const [runOnBucket] = featureCommandParts.flatMap((part) => part.runOnBucket ?? []);
  if (runOnBucket === undefined) throw missingFeature(url);
  return await runOnBucket(command, args, url, io);
}

function wantsHelp(command: Command, args: readonly string[]): boolean {
  const before = args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
  if (!before.includes("--help") && !before.includes("-h")) return false;
  // Show help even if another option is unknown.
  try {
    return parseOptions(command.help, args).on("help");
  } catch (error) {
    if (error instanceof FiredrillError) return true;
    throw error;
  }
}

function processIo(onOutputError: (error: unknown) => void): ProcessIo {
  const context = processContext((line) => void process.stderr.write(line));
  const { env } = context;
  const isInteractive = ({ isTTY }: NodeJS.WriteStream): boolean =>
    isTTY === true && (env["CI"] ?? "") === "" && env["TERM"] !== "dumb";
  const sink = (
    stream: NodeJS.WriteStream,
    write = (text: string): void => void stream.write(text),
  ): Sink => ({
    write,
    isTerminal: isInteractive(stream) && stream.columns > 0,
    get columns() {
      return stream.columns || 80;
    },
  });
  // A closed pipe (`firedrill run | head`) must not end a run before its faults are undone.
  process.stdout.on("error", onOutputError);
  process.stderr.on("error", () => undefined);
  const stderr = sink(process.stderr);
  const isTTY = isInteractive(process.stdout);
  const prompt = terminalPrompt(process, isTTY, () => process.kill(process.pid, "SIGINT"));
  const toFile = (text: string): void => writeOut(text, onOutputError);
  return {
    stdout: sink(process.stdout, fstatSync(process.stdout.fd).isFile() ? toFile : prompt.write),
    stderr,
    stdin: async () => {
      const chunks: Buffer[] = [];
      for await (const chunk of process.stdin) chunks.push(Buffer.from(chunk as Uint8Array));
      return Buffer.concat(chunks);
    },
    isUnattended: !isatty(0),
    ask: prompt.ask,

    isTTY,
    color: isTTY && (env["NO_COLOR"] ?? "") === "",
    ...context,
  };
}

/**
 * Writes standard output to a file. Node's own stream treats a partial write to a full disk as
 * success.
 */
function writeOut(text: string, onError: (error: unknown) => void): void {
  const bytes = Buffer.from(text);
  try {
    for (let done = 0; done < bytes.length;) done += writeSync(process.stdout.fd, bytes, done);
  } catch (error) {
    onError(error);
  }
}
