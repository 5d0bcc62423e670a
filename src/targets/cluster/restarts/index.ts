// Reads from the nodes whether an undo's data and keys are back, and when their processes started.
// Each node reports ages by its own clocks, so the nodes' clocks need not agree.

import { createError } from "../../../core/errors.ts";
import type { Op } from "../../../core/operations/index.ts";
import { DATA_RECEIPT, type PutBack, type RestartReader } from "../../../core/target/restarts.ts";
import { enteredMachines, type NodeMachine } from "../../../nodes/access/node-access.ts";
import { runScript } from "../../../nodes/access/run-script.ts";
import { PKI_ASIDES, PKI_RECEIPT } from "../../../nodes/layouts/own-paths.ts";
import { RESTORE_PKI } from "../../../nodes/layouts/pki-copies.ts";
import type { Role } from "../../../nodes/layouts/processes.ts";
import { readScript } from "../../../system/read-script.ts";
import { say } from "../../../text/say.ts";
import { monoMs } from "../../../util/clock.ts";
import type { ClusterContext, Places } from "../context.ts";
import { nodeSetup } from "../inspect/scan.ts";
import {
  DATA_FOLDER,
  DATA_FUNCTIONS,
  liveFolderPrefix,
  RESTORE_PART,
} from "../operations/data/scripts.ts";
import { componentKeeper } from "../operations/processes/index.ts";

type Context = Places & Pick<ClusterContext, "machines" | "members" | "scan">;

const SCRIPT_MS = 20_000;
/** Linux counts a process's start time in hundredths of a second. */
const MS_PER_TICK = 10;
/**
 * Allows for the time that an answer travels, and for file times without a fraction. A process
 * needs longer than this to load anything.
 */
const TOLERANCE_MS = 1000;

const NAMES = { DATA_RECEIPT, PKI_ASIDES, PKI_RECEIPT, RESTORE_PART };
const READ_RECEIPTS = RESTORE_PKI + readScript(import.meta.url, "read-receipts.sh", NAMES);
const REMOVE_RECEIPTS = readScript(import.meta.url, "remove-receipts.sh", NAMES);

export function clusterRestarts(context: Context): RestartReader {
  const { layout, members, machines } = context;
  const run = (machine: NodeMachine, script: string, tag: string, signal: AbortSignal) =>
    runScript(
      machine,
      liveFolderPrefix(layout) + DATA_FOLDER + DATA_FUNCTIONS + script,
      [nodeSetup(machine, layout, members).dataDir, tag, layout.certificates.folder],
      { timeoutMs: SCRIPT_MS, what: say`checking whether anything needs a restart` },
      signal,
    );
  return {
    read: async (putBacks, stops, signal) => {
      const [tag = ""] = putBacks.flatMap((op) => ("tag" in op ? (op.tag ?? []) : []));
      const nodes = new Set([...putBacks, ...stops].map((op) => locate(op, context).machine));
      const readNode = async (machine: NodeMachine) => {
        const isHere = (op: Op): boolean => locate(op, context).machine === machine;
        const roles = new Set(stops.filter(isHere).map((op) => locate(op, context).role));
        const [{ processes }, receipts] = await Promise.all([
          context.scan(machine, signal),
          run(machine, READ_RECEIPTS, tag, signal).then((text) =>
            parseReceipts(machine.name, text),
          ),
        ]);
        return {
          putBacks: putBacks.filter(isHere).map((op) => receipts["member" in op ? "data" : "keys"]),
          processes: processes
            .filter(({ role }) => roles.has(role))
            .map(({ startTime }) => ({
              node: machine.name,
              startedAtMs: receipts.bootedAtMs + Number(startTime) * MS_PER_TICK,
            })),
        };
      };
      const read = await Promise.all([...nodes].map(readNode));
      return {
        putBacks: read.flatMap((node) => node.putBacks),
        processes: read.flatMap((node) => node.processes),
      };
    },
    removeReceipts: async (tag, signal) => {
      const holders = enteredMachines(machines).filter(
        (machine) =>
          machine.controlPlane || members.some((each) => each.machine.name === machine.name),
      );
      await Promise.allSettled(
        holders.map((each) => run(each, REMOVE_RECEIPTS, tag ?? "", signal)),
      );
    },
  };
}

/** The machine that an operation acts on, and the role of its process if it has one. */
function locate(op: Op, places: Places): { machine: NodeMachine; role: Role | null } {
  if ("component" in op) {
    const { machine, role } = componentKeeper(op.component, places);
    return { machine: places.machineOf(machine.name), role };
  }
  if ("member" in op)
    return { machine: places.machineOf(places.memberOf(op.member).machine.name), role: "etcd" };
  return { machine: places.machineOf("node" in op ? op.node : ""), role: null };
}

/** Parses the output of read-receipts.sh as soon as it arrives. Throws if it is incomplete. */
function parseReceipts(
  node: string,
  text: string,
): { readonly data: PutBack; readonly keys: PutBack; readonly bootedAtMs: number } {
  const arrivedMs = monoMs();
  const fields = (name: string): readonly string[] =>
    new RegExp(`^${name} (.*)$`, "m").exec(text)?.[1]?.split(" ") ?? [];
  const [nowS = NaN, ticks = NaN] = fields("now").map((field) => Number.parseFloat(field));
  const parse = (name: "data" | "keys"): PutBack => {
    const [status, at = ""] = fields(name);
    const ageMs = (nowS - Number.parseFloat(at)) * 1000;
    if (status === "unknown") return { status };
    if (status !== "back" || Number.isNaN(ageMs)) return { status: "pending" };
    return { status, sinceMs: arrivedMs - ageMs - TOLERANCE_MS, ...(name === "keys" && { node }) };
  };
  if (Number.isNaN(nowS + ticks))
    throw createError("TOOL_FAILED", say`could not read the clocks of node "${node}"`);
  return { data: parse("data"), keys: parse("keys"), bootedAtMs: arrivedMs - ticks * MS_PER_TICK };
}
