// Undo timers on nodes: a systemd timer, or a sleeping process without systemd. The unit is a file,
// so it survives a reboot; if the node was off at the deadline, it fires at boot.

import { z } from "zod";
import { createError } from "../../../core/errors.ts";
import { opsSchema } from "../../../core/operations/index.ts";
import type { UndoTimer, UndoTimerState } from "../../../core/target/target.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { lastLine } from "../../../nodes/access/run-script.ts";
import { UNDO_TIMERS_DIR } from "../../../nodes/layouts/own-paths.ts";
import { UNIT_FUNCTIONS, UNITS } from "../../../nodes/layouts/timer-units.ts";
import { readScript } from "../../../system/read-script.ts";
import { say } from "../../../text/say.ts";
import { wallNow } from "../../../util/clock.ts";
import { sha256 } from "../../../util/digest.ts";
import { parseJson } from "../../../util/json.ts";
import { type NodeScript, undoTimerScript } from "./script.ts";

const recordSchema = z.strictObject({
  id: z.string().min(1),
  afterMs: z.number(),
  ops: opsSchema,
  armedAt: z.string(),
});
/** Wait for a firing timer, whose own waits are limited to 100 s per process. */
const DISARM_MS = 300_000;
const ARM_MS = 30_000;

/**
 * Name of an undo timer's folder and units on a node:
 * "firedrill-20260101-120000-ab12cd-1-stop-6f0a91c2".
 */
export function timerUnitName(id: string): string {
  return `firedrill-${id.replace(/[^A-Za-z0-9-]+/g, "-").slice(0, 80)}-${sha256(id).slice(0, 8)}`;
}

const ARM_SCRIPT = `${UNIT_FUNCTIONS}${readScript(import.meta.url, "arm.sh", { UNITS })}`;

/**
 * Prints `yes` if the timer was disarmed before firing, `no` if it had fired, `none` if there is
 * none.
 */
const DISARM_SCRIPT = `${UNIT_FUNCTIONS}${readScript(import.meta.url, "disarm.sh")}`;

const TURN_SCRIPT = readScript(import.meta.url, "turn.sh");

/** Prints one line per fact: `u UNIT STATE`, `t FIRED-AT`, `l LOG-LINE`, `j OPS`. */
const LIST_SCRIPT = readScript(import.meta.url, "list.sh", { UNDO_TIMERS_DIR });

/** Arms the timer on a node that has none with the same id. It is on disk when this returns. */
export async function armOnNode(
  machine: NodeMachine,
  undoTimer: UndoTimer,
  script: NodeScript,
  signal: AbortSignal,
): Promise<void> {
  const { access } = machine;
  const unit = timerUnitName(undoTimer.id);
  const dir = timerDir(undoTimer.id);
  const { systemd } = await access.tools(signal);
  await callOnNode(machine, 'umask 077; mkdir -p "$1"', [dir], ARM_MS, signal);
  const { afterMs } = undoTimer;
  await writeTimer(machine, undoTimer, script, ["run.sh", "ops.json"], signal);
  if (undoTimer.neverEarly === true)
    await access.writeFile(`${dir}/never-early`, "\n", 0o600, signal);
  if (systemd) {
    await access.writeFile(`${UNITS}/${unit}.service`, serviceUnit(dir), 0o644, signal);
    await access.writeFile(`${UNITS}/${unit}.timer`, timerUnit(afterMs), 0o644, signal);
  }
  await callOnNode(
    machine,
    ARM_SCRIPT,
    [dir, unit, `${Math.ceil(afterMs / 1000)}`, systemd ? "yes" : "no"],
    ARM_MS,
    signal,
  );
}

/** Keeps an armed timer from firing, and gives it other operations. Throws if it has fired. */
export async function holdOnNode(
  machine: NodeMachine,
  undoTimer: UndoTimer,
  signal: AbortSignal,
): Promise<void> {
  await callOnNode(machine, TURN_SCRIPT, [timerDir(undoTimer.id), "hold"], ARM_MS, signal);
}

/**
 * Lets a timer that was held fire again, at its original deadline. If that has passed, the step's
 * own deadline has too, and the runner arms a new timer.
 */
export async function resumeOnNode(
  machine: NodeMachine,
  undoTimer: UndoTimer,
  signal: AbortSignal,
): Promise<void> {
  await callOnNode(machine, TURN_SCRIPT, [timerDir(undoTimer.id), "go"], ARM_MS, signal);
}

/** Writes the files that `holdOnNode` puts in place. */
export function prepareOnNode(
  machine: NodeMachine,
  undoTimer: UndoTimer,
  script: NodeScript,
  signal: AbortSignal,
): Promise<void> {
  return writeTimer(machine, undoTimer, script, ["run.next", "ops.next"], signal);
}

async function writeTimer(
  { access }: NodeMachine,
  { id, afterMs, ops }: UndoTimer,
  script: NodeScript,
  [scriptFile, recordFile]: readonly [string, string],
  signal: AbortSignal,
): Promise<void> {
  const dir = timerDir(id);
  const text = undoTimerScript(dir, timerUnitName(id), script);
  await access.writeFile(`${dir}/${scriptFile}`, text, 0o700, signal);
  const record = { id, afterMs, ops, armedAt: wallNow().toISOString() };
  await access.writeFile(`${dir}/${recordFile}`, `${JSON.stringify(record)}\n`, 0o600, signal);
}

function timerDir(id: string): string {
  return `${UNDO_TIMERS_DIR}/${timerUnitName(id)}`;
}

/** Disarms the timer on one node; null if there is none, false if it had fired. */
export async function disarmOnNode(
  machine: NodeMachine,
  id: string,
  signal: AbortSignal,
): Promise<boolean | null> {
  const unit = timerUnitName(id);
  const took = await callOnNode(machine, DISARM_SCRIPT, [timerDir(id), unit], DISARM_MS, signal);
  return took === "none" ? null : took === "yes";
}

export async function listOnNode(
  machine: NodeMachine,
  signal: AbortSignal,
): Promise<readonly UndoTimerState[]> {
  return parseUndoTimers(machine.name, await callOnNode(machine, LIST_SCRIPT, [], ARM_MS, signal));
}

/**
 * Parses the output of LIST_SCRIPT. A timer with an unreadable record is reported as failed,
 * without operations.
 */
export function parseUndoTimers(node: string, text: string): readonly UndoTimerState[] {
  const found: { unit: string; state: string; at: string; log: string[]; json: string }[] = [];
  for (const line of text.split("\n")) {
    const rest = line.slice(2);
    const last = found.at(-1);
    if (line.startsWith("u ")) {
      const [unit = "", state = ""] = rest.split(" ");
      found.push({ unit, state, at: "", log: [], json: "" });
    } else if (last === undefined) continue;
    else if (line.startsWith("t ")) last.at = rest;
    else if (line.startsWith("l ")) last.log.push(rest);
    else if (line.startsWith("j ")) last.json = rest;
  }
  return found.map(({ unit, state, at, log, json }) => {
    const record = recordSchema.safeParse(parseJson(json));
    const did = log.join("; ");
    if (!record.success)
      return {
        id: unit,
        afterMs: 0,
        ops: [],
        state: "failed",
        detail: `${node}: its record cannot be read`,
      };
    const { id, afterMs, ops } = record.data;
    if (state === "armed") return { id, afterMs, ops, state: "armed", detail: "" };
    if (state === "disarmed")
      return { id, afterMs, ops, state: "armed", detail: `${node}: was being disarmed` };
    if (state === "firing") return { id, afterMs, ops, state, detail: node };
    const ended = state === "ended" ? "; it ended before it was done" : "";
    return {
      id,
      afterMs,
      ops,
      state: state === "fired" ? "fired" : "failed",
      detail: `${node} at ${at}: ${did}${ended}`,
    };
  });
}

function serviceUnit(dir: string): string {
  return `[Unit]
Description=Firedrill: put back what a drill changed on this node

[Service]
Type=oneshot
ExecStart=/bin/sh ${dir}/run.sh
`;
}

function timerUnit(afterMs: number): string {
  return `[Unit]
Description=Firedrill: when nobody undid a drill in time

[Timer]
OnActiveSec=${Math.ceil(afterMs)}ms
AccuracySec=100ms

[Install]
WantedBy=timers.target
`;
}

export async function callOnNode(
  machine: NodeMachine,
  text: string,
  args: readonly string[],
  timeoutMs: number,
  signal: AbortSignal,
): Promise<string> {
  const result = await machine.access.script(text, args, { timeoutMs }, signal);
  if (result.exitCode === 0) return result.stdout.trim();
  throw createError(
    "TOOL_FAILED",
    say`the auto-undo timer on node "${machine.name}" could not be set: ${lastLine(`${result.stdout}\n${result.stderr}`)}`,
    say`check the node's free disk space and its systemd timers: ${`${machine.access.via} systemctl list-timers`}`,
  );
}
