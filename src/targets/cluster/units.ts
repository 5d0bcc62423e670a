// Processes that systemd keeps up: a node's kubelet, and an etcd that is a service. systemd starts them again when they end by themselves, so that
// stopping them is systemd's to do. Pods' containers go on without their kubelet. An etcd is held back besides, until it is started again.

import { errorOf, waiting } from "../../core/recorded.ts";
import { type Message, say } from "../../text/say.ts";
import { deadline, monoMs } from "../../util/clock.ts";
import type { Json } from "../../util/json.ts";
import { poll } from "../../util/poll.ts";
import { runScript } from "../access/run-script.ts";
import { additionsOf, EDITED_FILE, SERVICE_FUNCTIONS } from "../layouts/systemd/unit-scripts.ts";
import type { ClusterContext } from "./context.ts";
import type { UnitOn } from "./node-process.ts";
import { identityOf, lastLine } from "./node-signal.ts";
import { processesOf } from "./static-pods.ts";

type Scan = Pick<ClusterContext, "scan">;

/** systemd kills what does not end within 90 s (DefaultTimeoutStopSec). */
const SYSTEMCTL_MS = 120_000;
const BUDGET_MS = 60_000;
const LOOK_EVERY_MS = 100;

/** Stops it for good: systemd leaves a unit down that it was told to stop. `kill`: SIGKILL first, so that it can say goodbye to nobody. */
export async function stopUnit(on: UnitOn, how: "term" | "kill", context: Scan, signal: AbortSignal): Promise<Json> {
  const from = monoMs();
  const { machine, unit, role } = on;
  await requireSystemd(on, signal);
  const was = await processesOf(on, context, signal);
  if (role === "etcd") await service(on, "stop_unit", [how], signal);
  else {
    // A unit that is not running has nothing to signal, which is no reason to fail; one that is stopped cannot hear SIGTERM.
    const first = how === "kill" ? "KILL" : "CONT";
    if (was.length > 0) await machine.access.exec(["systemctl", "kill", "-s", first, unit], { timeoutMs: SYSTEMCTL_MS }, signal);
    await systemctl(on, "stop", signal);
  }
  await until(on, false, context, signal);
  return { node: machine.name, role, how, was: was.map(identityOf), tookMs: Math.round(monoMs() - from) };
}

/** Starts it and waits until its process is there. An etcd that runs with other settings than its own ends first. */
export async function startUnit(on: UnitOn, context: Scan, signal: AbortSignal): Promise<Json> {
  const from = monoMs();
  const { machine, role } = on;
  await requireSystemd(on, signal);
  if (role === "etcd") {
    const edited = await machine.access.script('[ -e "$1" ]', [`${additionsOf(on.unit)}/${EDITED_FILE}`], {}, signal);
    // Its log is synced, so nothing is lost.
    if (edited.exitCode === 0) await stopUnit(on, "kill", context, signal);
    await service(on, "release_unit", [], signal);
  } else await systemctl(on, "start", signal);
  await until(on, true, context, signal);
  const process = (await processesOf(on, context, signal)).map(identityOf).at(-1) ?? null;
  return { node: machine.name, role, process, tookMs: Math.round(monoMs() - from) };
}

/** Those of SERVICE_FUNCTIONS, and what each does. */
const SERVICE_CALLS = {
  stop_unit: (unit: string) => say`stopping ${unit}`,
  release_unit: (unit: string) => say`starting ${unit}`,
  edit_unit: (unit: string) => say`starting ${unit} with other settings`,
} as const;

/** Runs one of SERVICE_FUNCTIONS on the unit of an etcd. */
export async function service(
  { machine, unit }: UnitOn,
  name: keyof typeof SERVICE_CALLS,
  args: readonly string[],
  signal: AbortSignal,
): Promise<string> {
  const what: Message = SERVICE_CALLS[name](unit);
  return runScript(machine, `${SERVICE_FUNCTIONS}\n"$@"`, [name, unit, ...args], { timeoutMs: SYSTEMCTL_MS, what }, signal);
}

/** Waits until its process is there, or gone. */
export async function until(on: UnitOn, running: boolean, context: Scan, signal: AbortSignal): Promise<void> {
  const { machine, role } = on;
  using budget = deadline(waiting(say`${role} on ${machine.name}`), BUDGET_MS, signal);
  try {
    await poll(async (within) => ((await processesOf(on, context, within)).length > 0 === running ? true : undefined), {
      everyMs: LOOK_EVERY_MS,
      signal: budget.signal,
    });
  } catch (error) {
    if (!budget.expired()) throw error;
    const time = `${BUDGET_MS / 1000} s`;
    throw errorOf(
      "TIMED_OUT",
      running
        ? say`${role} on ${machine.name} is still down after ${time}`
        : say`${role} on ${machine.name} is still running after ${time}`,
      seeStatus(on),
      error,
    );
  }
}

async function systemctl(on: UnitOn, what: "stop" | "start", signal: AbortSignal): Promise<void> {
  const { machine, unit } = on;
  const result = await machine.access.exec(["systemctl", what, unit], { timeoutMs: SYSTEMCTL_MS }, signal);
  if (result.exitCode === 0) return;
  const command = `systemctl ${what} ${unit}`;
  throw errorOf("TOOL_FAILED", say`${command} failed on "${machine.name}": ${lastLine(result.stderr)}`, seeStatus(on));
}

function seeStatus({ machine, unit }: UnitOn): Message {
  return say`look at it: ${`${machine.access.via} systemctl status ${unit}`}`;
}

async function requireSystemd({ machine, role }: UnitOn, signal: AbortSignal): Promise<void> {
  if ((await machine.access.tools(signal)).systemd) return;
  throw errorOf(
    "TARGET_LACKS_CAPABILITY",
    say`node "${machine.name}" has no systemd, which is what keeps its ${role} up`,
    say`choose a node whose ${role} is a systemd unit, or pause it instead of stopping it`,
  );
}
