// A flood's process as whoever starts it sees it. It holds on to us by a pipe: when we die, it ends.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { execPath } from "node:process";
import { createInterface } from "node:readline";
import { errorOf } from "../../../core/errors.ts";
import type { FloodEvidence, FloodWindow } from "../../../core/kube/flood.ts";
import { say } from "../../../text/say.ts";
import { deadline } from "../../../util/clock.ts";
import { deferred, unlessAborted } from "../../../util/deferred.ts";
import { programFile } from "../../../util/files/package-files.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import type { FloodLine, FloodSettings } from "./settings.ts";

interface Flood {
  readonly process: ChildProcess;
  readonly ended: Promise<unknown>;
  last: FloodWindow | null;
}

/** Those that this process started, by tag. */
const floods = new Map<string, Flood>();
const END_MS = 2000;

/** Starts one, and gives what it did when it has stopped rising. It goes on until it is ended. */
export async function startFlood(settings: FloodSettings, withinMs: number, signal: AbortSignal): Promise<FloodEvidence> {
  await endFlood(settings.tag);
  const process = spawn(execPath, [programFile("targets/kube/flood")], { stdio: ["pipe", "pipe", "pipe"] });
  const ended = once(process, "close").catch(() => undefined);
  const flood: Flood = { process, ended, last: null };
  floods.set(settings.tag, flood);
  const risen = deferred<FloodEvidence>();
  let said = "";
  process.stderr.on("data", (piece: Buffer) => {
    said = `${said}${piece.toString("utf8")}`.slice(-2000);
  });
  // One that is gone already is told by its end.
  process.stdin.on("error", () => undefined);
  process.stdin.write(`${JSON.stringify(settings)}\n`);
  createInterface({ input: process.stdout }).on("line", (line) => {
    const told = parseJson(line) as FloodLine | undefined;
    if (!isObject(told)) return;
    if ("window" in told) flood.last = told.window;
    else if ("risen" in told) risen.resolve(told.risen);
    else said = told.problem;
  });
  process.once("close", () => {
    const why = said.trim().split("\n").at(-1) ?? "";
    risen.reject(errorOf("TARGET_FAILED_TO_START", say`the flood ended by itself${why === "" ? "" : `: ${why}`}`));
  });
  using limit = deadline(say`the flood to rise`, withinMs, signal);
  try {
    return await unlessAborted(risen.promise, limit.signal);
  } catch (error) {
    await endFlood(settings.tag);
    throw error;
  }
}

/** Ends a flood that this process started, and gives the last that was measured; null when there is none. */
export async function endFlood(tag: string): Promise<FloodWindow | null> {
  const flood = floods.get(tag);
  if (flood === undefined) return null;
  floods.delete(tag);
  flood.process.stdin?.end();
  const late = setTimeout(() => flood.process.kill("SIGKILL"), END_MS);
  await flood.ended;
  clearTimeout(late);
  return flood.last;
}
