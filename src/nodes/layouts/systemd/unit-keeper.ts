// Stops and starts the kubelet, and an etcd that runs as a service, through systemd. Implements
// `Keeper`, the interface through which drills control a supervised process.

import { dirname } from "node:path";
import { readScript } from "../../../system/read-script.ts";
import { say } from "../../../text/say.ts";
import type { NodeMachine } from "../../access/node-access.ts";
import { needsPrograms } from "../../access/node-needs.ts";
import { queryNode } from "../../access/run-script.ts";
import type { EtcdKeeper, Keeper } from "../keeper.ts";
import { needsNoConfigFile } from "../needs-no-config-file.ts";
import { PRINT_CONFIG_FILE } from "./unit-scripts.ts";
import { startEditedUnit, startUnit, stopUnit, type Unit } from "./units.ts";

const ASK_MS = 60_000;

/** Copies etcd's programs from folder $1 to folder $2 and prints their names. */
const COPY_PROGRAMS = readScript(import.meta.url, "copy-programs.sh");

export function kubeletKeeper(machine: NodeMachine): Keeper {
  return {
    ...unitKeeper({ machine, role: "kubelet", unit: "kubelet" }),
    needs: [needsPrograms(machine, ["systemctl"], say`stop and start the kubelet`)],
    undoTimer: { stop: () => null, start: ["dm_start_kubelet"], wait: null },
  };
}

/**
 * Stops and starts an etcd that runs as a systemd unit. `program` is the path of the unit's
 * executable.
 */
export function etcdUnitKeeper(machine: NodeMachine, unit: string, program: string): EtcdKeeper {
  const etcd: Unit = { machine, role: "etcd", unit };
  const keeper = unitKeeper(etcd);
  return {
    ...keeper,
    needs: [needsPrograms(machine, ["systemctl"], say`stop and start etcd`)],
    describeStop: (how) => `${keeper.describeStop(how)} (and keep it from being started)`,
    undoTimer: {
      stop: (how) => ["stop_unit", unit, how],
      start: ["release_unit", unit],
      wait: ["dm_await", "etcd"],
      startWith: ["start_unit_with", unit],
    },
    startWithNeeds: [needsNoConfigFile(machine, PRINT_CONFIG_FILE, [unit])],
    startWith: (args, _scan, scanner, signal) => startEditedUnit(etcd, args, scanner, signal),
    describeStartWith: (args) =>
      `${keeper.describeStart()} (with ${args.join(" ")} for this start)`,
    program: async (signal) => {
      const { exitCode, stdout } = await queryNode(
        machine,
        '"$1" --version',
        [program],
        { timeoutMs: ASK_MS },
        signal,
      );
      const version = exitCode === 0 ? (/^etcd Version: (\S+)/m.exec(stdout)?.[1] ?? null) : null;
      return {
        version,
        image: null,
        whyNoImage: null,
        copy: { script: COPY_PROGRAMS, from: dirname(program) },
      };
    },
    whyItMayStart: say`${unit} is not blocked from starting, so systemd may start it at any moment`,
    log: `journalctl -u ${unit}`,
    shellName: unit,
  };
}

function unitKeeper(on: Unit): Omit<Keeper, "needs" | "undoTimer"> {
  const { machine, role, unit } = on;
  const { via } = machine.access;
  return {
    machine,
    role,
    logUnit: unit,
    controlPlaneOnly: false,
    stop: (how, scanner, signal) => stopUnit(on, how, scanner, signal),
    start: (scanner, signal) => startUnit(on, scanner, signal),
    describeStop: (how) =>
      `${how === "kill" ? `${via} systemctl kill -s KILL ${unit} && ` : ""}${via} systemctl stop ${unit}`,
    describeStart: () => `${via} systemctl start ${unit}`,
  };
}
