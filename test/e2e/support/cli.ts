// Runs the real CLI with its own home and reports folder, and cleans up afterwards.

import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import {
  type EventBody,
  isRawMeasurement,
  type RunEvent,
} from "../../../src/core/records/event.ts";
import type { RunRecord } from "../../../src/core/records/record.ts";
import { operatingSystem } from "../../../src/util/os/index.ts";

export const root: string = fileURLToPath(new URL("../../../", import.meta.url));
const packed = process.env["FIREDRILL_TEST_PACKAGE"];
/** The package under test, from test/setup/package.ts. Proofs and benchmarks run the checkout. */
export const packageDir: string = packed ?? root;
/** The command that starts it. */
export const FIREDRILL: readonly string[] = [
  process.execPath,
  join(packageDir, "bin", "firedrill.js"),
];

/** Makes a test pick the same victims every time. A saved plan has its own seed. */
function withSeed(args: readonly string[]): readonly string[] {
  const picks = ["run", "plan", "demo"].includes(args[0] ?? "");
  const hasSeed = args.some((arg) => /^--(seed|plan)/.test(arg));
  return packed !== undefined && picks && !hasSeed ? [...args, "--seed", "1"] : args;
}

/** Tests follow a run by its events, and a failure has to show them. The guides' tests use defaults. */
function withDetails(args: readonly string[]): readonly string[] {
  const runs = ["run", "rehearse-backup"].includes(args[0] ?? "");
  return runs && packed !== undefined && !args.includes("--verbose")
    ? [...args, "--verbose"]
    : args;
}

export interface Ended {
  readonly code: number | null;
  readonly signal: string | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Started {
  readonly child: ChildProcess;
  readonly ended: Promise<Ended>;
  readonly output: () => string;
}

export interface Cli extends AsyncDisposable {
  readonly dir: string;
  readonly home: string;
  readonly reports: string;
  readonly env: NodeJS.ProcessEnv;
  readonly run: (args: readonly string[], options?: RunOptions) => Promise<Ended>;
  readonly start: (args: readonly string[], options?: RunOptions) => Started;
  /** Writes a file into the temporary folder and returns its path. */
  readonly file: (name: string, text: string | Buffer) => string;
  /** Folder of the newest run. */
  readonly newestRun: () => string;
  readonly record: () => RunRecord;
  /** Waits until the newest journal contains a matching event. */
  readonly untilEvent: (
    wanted: (event: RunEvent) => boolean,
    /**
     * `after` is an earlier run's folder, whose events are ignored. Waiting stops once `runner` has
     * exited.
     */
    options?: {
      readonly timeoutMs?: number;
      readonly after?: string;
      readonly runner?: ChildProcess;
    },
  ) => Promise<RunEvent>;
}

export interface RunOptions {
  readonly env?: NodeJS.ProcessEnv;
  readonly input?: string;
  readonly cwd?: string;
  /** A command that executes the rest of its arguments. */
  readonly prefix?: readonly string[];
}

/** The events of a journal, ignoring a torn last line. */
export function readRunEvents(dir: string): readonly RunEvent[] {
  const file = join(dir, "events.jsonl");
  if (!existsSync(file)) return [];
  const lines = readFileSync(file, "utf8").split("\n");
  return lines.slice(0, -1).map((line) => JSON.parse(line) as RunEvent);
}

export function eventsOfType<T extends EventBody["type"]>(
  dir: string,
  type: T,
): readonly Extract<RunEvent, { type: T }>[] {
  return readRunEvents(dir).filter(
    (event): event is Extract<RunEvent, { type: T }> => event.type === type,
  );
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Pids of processes whose command line contains `text`. */
export function processesNaming(text: string): readonly number[] {
  return operatingSystem
    .listCommands()
    .filter(({ pid, args }) => pid !== process.pid && args.join(" ").includes(text))
    .map(({ pid }) => pid);
}

export function tempCli(): Cli {
  const dir = mkdtempSync(join(tmpdir(), "fd-e2e-"));
  const home = join(dir, "home");
  const reports = join(dir, "reports");
  const env: NodeJS.ProcessEnv = {
    ...process.env,
    FIREDRILL_HOME: home,
    FIREDRILL_REPORTS: reports,
    CI: "true",
    FIREDRILL_OFFLINE: "1",
    FIREDRILL_LANG: "en",
  };
  const children = new Set<ChildProcess>();
  const start: Cli["start"] = (args, options = {}) => {
    const [program = "", ...rest] = [
      ...(options.prefix ?? []),
      ...FIREDRILL,
      ...withDetails(withSeed(args)),
    ];
    const child = spawn(program, rest, {
      cwd: options.cwd ?? packageDir,
      env: { ...env, ...options.env },
      stdio: ["pipe", "pipe", "pipe"],
    });
    children.add(child);
    let stdout = "";
    let stderr = "";
    child.stdout.on("data", (chunk: Buffer) => (stdout += chunk.toString()));
    child.stderr.on("data", (chunk: Buffer) => (stderr += chunk.toString()));
    child.stdin.on("error", () => undefined);
    child.stdin.end(options.input ?? "");
    const ended = new Promise<Ended>((resolve) => {
      child.on("close", (code, signal) => {
        children.delete(child);
        resolve({ code, signal, stdout, stderr });
      });
    });
    return { child, ended, output: () => stdout + stderr };
  };
  const newestRun = (): string => {
    const runs = existsSync(reports)
      ? readdirSync(reports).filter((name) => /^\d{8}T/.test(name))
      : [];
    // IDs sort by their start second, and these tests never start two runs in one second.
    return join(reports, runs.toSorted().at(-1) ?? "none");
  };
  return {
    dir,
    home,
    reports,
    env,
    start,
    run: (args, options) => start(args, options).ended,
    file: (name, text) => {
      writeFileSync(join(dir, name), text);
      return join(dir, name);
    },
    newestRun,
    record: () => JSON.parse(readFileSync(join(newestRun(), "run.json"), "utf8")) as RunRecord,
    untilEvent: async (wanted, { timeoutMs = 240_000, after, runner } = {}) => {
      for (let waited = 0; waited < timeoutMs; waited += 20) {
        const over =
          runner !== undefined && (runner.exitCode !== null || runner.signalCode !== null);
        // Read the folder once per iteration, since a new run may appear while the previous one's
        // events are scanned.
        const dir = newestRun();
        const found = dir === after ? undefined : readRunEvents(dir).find(wanted);
        if (found !== undefined) return found;
        if (over)
          throw new Error(
            `the runner ended with ${runner.exitCode ?? runner.signalCode} before there was such an event`,
          );
        await pause(20);
      }
      throw new Error(
        `no such event within ${timeoutMs} ms; the journal ends with ${JSON.stringify(
          readRunEvents(newestRun())
            .filter((event) => !isRawMeasurement(event))
            .slice(-3),
        )}`,
      );
    },
    [Symbol.asyncDispose]: async () => {
      for (const child of children) child.kill("SIGKILL");
      await start(["down", "--all", "--force"]).ended;
      const left = processesNaming(dir);
      rmSync(dir, { recursive: true, force: true });
      if (left.length > 0) throw new Error(`processes are left: ${left.join(", ")}`);
    },
  };
}
