// Stops and starts systemd units on a node: the kubelet, and etcd as a service. systemd would
// restart a process that was only killed. Containers keep running without their kubelet. etcd is
// also blocked from starting until Firedrill starts it again.

import { createError } from "../../../core/errors.ts";
import { pollReads, waitedInVain } from "../../../core/patient-read.ts";
import { type Message, say } from "../../../text/say.ts";
import { deadline, monoMs } from "../../../util/clock.ts";
import type { Json } from "../../../util/json.ts";
import { lastLine, queryNode, runReadOnly, runScript } from "../../access/run-script.ts";
import { type Component, processIdentity, type Scanner, scanProcesses } from "../processes.ts";
import { editedUnit } from "./edited.ts";
import {
  dropInDir,
  EDITED_ENVIRONMENT,
  EDITED_FILE,
  PRINT_CONFIG_FILE,
  SERVICE_FUNCTIONS,
} from "./unit-scripts.ts";

export interface Unit extends Component {
  readonly role: "kubelet" | "etcd";
  readonly unit: string;
}

/** systemd kills a unit that doesn't stop within 90 s (DefaultTimeoutStopSec). */
const SYSTEMCTL_MS = 120_000;
const ASK_MS = 30_000;
const BUDGET_MS = 60_000;
const POLL_EVERY_MS = 100;

/**
 * Stops the unit, which systemd then leaves down. `kill` sends SIGKILL first, to prevent a graceful
 * shutdown.
 */
export async function stopUnit(
  on: Unit,
  how: "term" | "kill",
  context: Scanner,
  signal: AbortSignal,
): Promise<Json> {
  const from = monoMs();
  const { machine, unit, role } = on;
  await requireSystemd(on, signal);
  const was = await scanProcesses(on, context, signal);
  if (role === "etcd") await service(on, "stop_unit", [how], signal);
  else {
    // Signalling a unit that isn't running may fail harmlessly. A paused one needs SIGCONT to
    // handle SIGTERM.
    const first = how === "kill" ? "KILL" : "CONT";
    if (was.length > 0)
      await machine.access.exec(
        ["systemctl", "kill", "-s", first, unit],
        { timeoutMs: SYSTEMCTL_MS },
        signal,
      );
    await systemctl(on, "stop", signal);
  }
  await waitForUnit(on, false, context, signal);
  return {
    node: machine.name,
    role,
    how,
    was: was.map(processIdentity),
    tookMs: Math.round(monoMs() - from),
  };
}

/** Starts the unit and waits for its process. An etcd with edited settings is stopped first. */
export async function startUnit(on: Unit, context: Scanner, signal: AbortSignal): Promise<Json> {
  const from = monoMs();
  const { machine, role } = on;
  await requireSystemd(on, signal);
  if (role === "etcd") {
    const edited = await queryNode(
      machine,
      '[ -e "$1" ]',
      [`${dropInDir(on.unit)}/${EDITED_FILE}`],
      {},
      signal,
    );
    // Its log is synced, so nothing is lost.
    if (edited.exitCode === 0) await stopUnit(on, "kill", context, signal);
    await service(on, "release_unit", [], signal);
  } else await systemctl(on, "start", signal);
  await waitForUnit(on, true, context, signal);
  const process = (await scanProcesses(on, context, signal)).map(processIdentity).at(-1) ?? null;
  return { node: machine.name, role, process, tookMs: Math.round(monoMs() - from) };
}

/** Starts etcd with a drop-in that changes its settings, and returns its process identity. */
export async function startEditedUnit(
  on: Unit,
  args: readonly string[],
  context: Scanner,
  signal: AbortSignal,
): Promise<string> {
  const { machine, unit } = on;
  const ask = { timeoutMs: ASK_MS, what: say`reading how ${unit} starts` } as const;
  // `{ path=/usr/bin/etcd ; argv[]=/usr/bin/etcd --name a ; ignore_errors=no ; … }`
  const shown = await runReadOnly(
    machine,
    `systemctl show -p ExecStart --value "$1"${PRINT_CONFIG_FILE}`,
    [unit],
    ask,
    signal,
  );
  const { conf, environment } = editedUnit(
    unit,
    /argv\[\]=(.*?) ; ignore_errors=/s.exec(shown)?.[1] ?? "",
    args,
    /^--config-file=/m.test(shown),
  );
  const folder = dropInDir(unit);
  await runScript(
    machine,
    'mkdir -p "$1"',
    [folder],
    { timeoutMs: ASK_MS, what: say`editing ${unit}` },
    signal,
  );
  await machine.access.writeFile(`${folder}/${EDITED_ENVIRONMENT}`, environment, 0o600, signal);
  await machine.access.writeFile(`${folder}/${EDITED_FILE}`, conf, 0o644, signal);
  await service(on, "edit_unit", [], signal);
  await waitForUnit(on, true, context, signal);
  return (await scanProcesses(on, context, signal)).map(processIdentity).at(-1) ?? "";
}

/** The functions in SERVICE_FUNCTIONS, with their descriptions. */
const SERVICE_CALLS = {
  stop_unit: (unit: string) => say`stopping ${unit}`,
  release_unit: (unit: string) => say`starting ${unit}`,
  edit_unit: (unit: string) => say`starting ${unit} with temporary settings`,
} as const;

/** Runs one of SERVICE_FUNCTIONS on the unit of an etcd. */
async function service(
  { machine, unit }: Unit,
  name: keyof typeof SERVICE_CALLS,
  args: readonly string[],
  signal: AbortSignal,
): Promise<string> {
  const what: Message = SERVICE_CALLS[name](unit);
  return runScript(
    machine,
    `${SERVICE_FUNCTIONS}\n"$@"`,
    [name, unit, ...args],
    { timeoutMs: SYSTEMCTL_MS, what },
    signal,
  );
}

/** Waits until the unit's process is running, or gone. */
export async function waitForUnit(
  on: Component & Pick<Unit, "unit">,
  running: boolean,
  context: Scanner,
  signal: AbortSignal,
  withinMs: number = BUDGET_MS,
): Promise<void> {
  const { machine, role } = on;
  using budget = deadline(say`${role} on ${machine.name}`, withinMs, signal);
  try {
    await pollReads(
      async (within) =>
        (await scanProcesses(on, context, within)).length > 0 === running ? true : undefined,
      {
        everyMs: POLL_EVERY_MS,
        signal: budget.signal,
      },
    );
  } catch (error) {
    if (!waitedInVain(budget, error)) throw error;
    const time = `${withinMs / 1000} s`;
    throw createError(
      "TIMED_OUT",
      running
        ? say`${role} on ${machine.name} is still down after ${time}`
        : say`${role} on ${machine.name} is still running after ${time}`,
      seeStatus(on),
      error,
    );
  }
}

async function systemctl(on: Unit, what: "stop" | "start", signal: AbortSignal): Promise<void> {
  const { machine, unit } = on;
  const result = await machine.access.exec(
    ["systemctl", what, unit],
    { timeoutMs: SYSTEMCTL_MS },
    signal,
  );
  if (result.exitCode === 0) return;
  const command = `systemctl ${what} ${unit}`;
  throw createError(
    "TOOL_FAILED",
    say`${command} failed on "${machine.name}": ${lastLine(result.stderr)}`,
    seeStatus(on),
  );
}

function seeStatus({ machine, unit }: Pick<Unit, "machine" | "unit">): Message {
  return say`inspect it: ${`${machine.access.via} systemctl status ${unit}`}`;
}

async function requireSystemd({ machine, role }: Unit, signal: AbortSignal): Promise<void> {
  if ((await machine.access.tools(signal)).systemd) return;
  throw createError(
    "TARGET_LACKS_CAPABILITY",
    say`node "${machine.name}" has no systemd, which Firedrill needs to stop and start its ${role}`,
    say`choose a node where ${role} is a systemd unit, or pause the process instead of stopping it`,
  );
}
