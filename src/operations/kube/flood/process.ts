// The parent's side of a flood process. The child exits when its stdin pipe closes, so it dies with
// us.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { execPath } from "node:process";
import { createInterface } from "node:readline";
import { createError } from "../../../core/errors.ts";
import type { FloodEvidence, FloodWindow } from "../../../core/kube/control-plane/flood.ts";
import { say } from "../../../text/say.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { deadline } from "../../../util/clock.ts";
import { programFile } from "../../../util/files/package-files.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";
import type { FloodLine, FloodSettings } from "./settings.ts";

interface Flood {
  readonly process: ChildProcess;
  readonly ended: Promise<unknown>;
  last: FloodWindow | null;
}

/** The floods that one open target has started, by tag. */
export type Floods = Map<string, Flood>;

const END_MS = 2000;

/**
 * Starts a flood and returns its evidence once it stops ramping up. It keeps running until it is
 * ended.
 */
export async function startFlood(
  floods: Floods,
  settings: FloodSettings,
  withinMs: number,
  signal: AbortSignal,
): Promise<FloodEvidence> {
  await endFlood(floods, settings.tag);
  // Not runTool: the flood outlives this call, and its pipes stay open in both directions.
  const process = spawn(execPath, [programFile("targets/kube/flood")], {
    stdio: ["pipe", "pipe", "pipe"],
  });
  const ended = bestEffort(once(process, "close"));
  const flood: Flood = { process, ended, last: null };
  floods.set(settings.tag, flood);
  const risen = Promise.withResolvers<FloodEvidence>();
  let errorOutput = "";
  process.stderr.on("data", (piece: Buffer) => {
    errorOutput = `${errorOutput}${piece.toString("utf8")}`.slice(-2000);
  });
  // If the process has already exited, the close handler reports that.
  process.stdin.on("error", () => undefined);
  process.stdin.write(`${JSON.stringify(settings)}\n`);
  createInterface({ input: process.stdout }).on("line", (line) => {
    const message = parseJson(line) as FloodLine | undefined;
    if (!isObject(message)) return;
    if ("window" in message) flood.last = message.window;
    else if ("risen" in message) risen.resolve(message.risen);
    else errorOutput = message.problem;
  });
  process.once("close", () => {
    const why = errorOutput.trim().split("\n").at(-1) ?? "";
    risen.reject(
      createError(
        "TARGET_FAILED_TO_START",
        say`the flood stopped unexpectedly${why === "" ? "" : `: ${why}`}`,
      ),
    );
  });
  using limit = deadline(say`ramping up the flood`, withinMs, signal);
  try {
    return await unlessAborted(risen.promise, limit.signal);
  } catch (error) {
    await endFlood(floods, settings.tag);
    throw error;
  }
}

/** Ends one of these floods. Returns its last measurement, or null if there is none. */
export async function endFlood(floods: Floods, tag: string): Promise<FloodWindow | null> {
  const flood = floods.get(tag);
  if (flood === undefined) return null;
  floods.delete(tag);
  flood.process.stdin?.end();
  const late = setTimeout(() => flood.process.kill("SIGKILL"), END_MS);
  await flood.ended;
  clearTimeout(late);
  return flood.last;
}
