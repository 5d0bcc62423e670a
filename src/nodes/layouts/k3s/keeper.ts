// Stops and starts the parts of a k3s or RKE2 node. One systemd service supervises them all, so
// Firedrill holds that service down to keep any part down.

import { createError } from "../../../core/errors.ts";
import type { NeedCheck } from "../../../operations/need-checks.ts";
import { type Message, say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { monoMs } from "../../../util/clock.ts";
import type { Json } from "../../../util/json.ts";
import type { NodeMachine } from "../../access/node-access.ts";
import { needsPrograms } from "../../access/node-needs.ts";
import { runScript } from "../../access/run-script.ts";
import type { EtcdKeeper, Keeper } from "../keeper.ts";
import {
  type Component,
  componentFields,
  processIdentity,
  type Role,
  type Scanner,
  scanProcesses,
  signalOnNode,
} from "../processes.ts";
import { waitForUnit } from "../systemd/units.ts";
import type { Flavour } from "./flavour.ts";
import { needsUnchangedFiles } from "./needs-unchanged.ts";
import { serviceFunctions } from "./shell.ts";

/** systemd kills a unit that doesn't stop within 90 s. */
const SYSTEMCTL_MS = 120_000;
/**
 * RKE2 starts containerd and the kubelet before any static pod, and an API server only once etcd
 * has a quorum.
 */
const START_MS = 180_000;

/** Runs one of `serviceFunctions`. */
export function callService(
  machine: NodeMachine,
  flavour: Flavour,
  argv: readonly string[],
  what: Message,
  signal: AbortSignal,
): Promise<string> {
  return runScript(
    machine,
    `${serviceFunctions(flavour)}\n"$@"`,
    argv,
    { timeoutMs: SYSTEMCTL_MS, what },
    signal,
  );
}

export function serviceKeeper(flavour: Flavour, machine: NodeMachine, role: Role): Keeper {
  const unit = role === "kubelet" && !machine.controlPlane ? flavour.agentUnit : flavour.serverUnit;
  const on = { machine, role, unit };
  const { via } = machine.access;
  const outlives = role !== "kubelet" && !flavour.inService.includes(role);
  return {
    machine,
    role,
    ...(outlives
      ? {
          hashedManifest: `${flavour.dataDir}/agent/pod-manifests/${role === "etcd" ? role : `kube-${role}`}.yaml`,
        }
      : { logUnit: unit }),
    controlPlaneOnly: role !== "etcd" && role !== "kubelet",
    needs: [needsPrograms(machine, ["systemctl"], say`stop and start ${flavour.title}`)],
    ...(role === "kubelet" && { faultNeeds: [needsAgent(flavour, machine)] }),
    ...(machine.controlPlane && { restartNeeds: [needsUnchangedFiles(flavour, machine)] }),
    stop: async (how, scanner, signal) => {
      const from = monoMs();
      const was = await scanProcesses(on, scanner, signal);
      await callService(machine, flavour, ["stop_service", how], say`stopping ${unit}`, signal);
      if (outlives) await endProcesses(on, how, scanner, signal);
      await waitForUnit(on, false, scanner, signal);
      return {
        ...componentFields(on),
        how,
        was: was.map(processIdentity),
        tookMs: Math.round(monoMs() - from),
      };
    },
    start: async (scanner, signal): Promise<Json> => {
      const from = monoMs();
      await callService(machine, flavour, ["release_service"], say`starting ${unit}`, signal);
      await waitForUnit(on, true, scanner, signal, START_MS);
      const process =
        (await scanProcesses(on, scanner, signal)).map(processIdentity).at(-1) ?? null;
      const tookMs = Math.round(monoMs() - from);
      const restart = await orUnknown(
        callService(machine, flavour, ["print_restart"], say`starting ${unit}`, signal),
      );
      return {
        ...componentFields(on),
        process,
        tookMs,
        ...(restart === "no" && { unitWithoutRestart: unit }),
      };
    },
    describeStop: (how) =>
      [
        ...(how === "kill" ? [`${via} kill -KILL PID-OF-${flavour.program}`] : []),
        `${via} systemctl stop ${unit} (and keep it from being started)`,
        ...(outlives ? [`${via} kill -${how === "kill" ? "KILL" : "TERM"} PID-OF-${role}`] : []),
      ].join(" && "),
    describeStart: () => `${via} systemctl start --no-block ${unit}`,
    undoTimer: {
      stop: (how) => ["dm_stop", role, how],
      start: ["release_service"],
      wait: ["dm_await", role],
    },
  };
}

export function etcdKeeper(flavour: Flavour, machine: NodeMachine): EtcdKeeper {
  const { title, serverUnit } = flavour;
  const whyNoStartWith = say`${title} overwrites etcd's settings every time it starts`;
  return {
    ...serviceKeeper(flavour, machine, "etcd"),
    whyNoStartWith,
    startWith: () => Promise.reject(createError("TARGET_LACKS_CAPABILITY", whyNoStartWith)),
    describeStartWith: (args) => `start etcd on ${machine.name} with ${args.join(" ")}`,
    program: async () => ({ version: null, image: null, whyNoImage: null, copy: null }),
    whyItMayStart: say`${serverUnit} is not blocked from starting, so systemd may start it at any moment`,
    log: `journalctl -u ${serverUnit}`,
    shellName: serverUnit,
  };
}

/** With the kubelet gone, nothing starts them again. */
async function endProcesses(
  on: Component,
  how: "term" | "kill",
  scanner: Scanner,
  signal: AbortSignal,
): Promise<void> {
  for (const process of await scanProcesses(on, scanner, signal)) {
    await signalOnNode(on.machine, process, how === "kill" ? "KILL" : "TERM", signal);
    if (process.stopped) await signalOnNode(on.machine, process, "CONT", signal);
  }
}

/**
 * On a server, a kubelet fault would also take down etcd or the API server, which the plan doesn't
 * announce.
 */
function needsAgent(flavour: Flavour, machine: NodeMachine): NeedCheck {
  return {
    on: machine.name,
    what: flavour.agentUnit,
    purpose: say`stop only the kubelet`,
    find: async (signal) => {
      const unit = await callService(
        machine,
        flavour,
        ["own_unit"],
        say`looking for the ${flavour.title} service`,
        signal,
      );
      if (unit === flavour.agentUnit) return { ok: true, found: "found" };
      return {
        ok: false,
        found: say`this is a server node, where one service runs both the kubelet and the control plane`,
        advice: say`choose an agent node, or run the "server-lost" drill`,
      };
    },
  };
}
