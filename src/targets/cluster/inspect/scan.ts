// Scans a node's machine with one short script.

import { createError } from "../../../core/errors.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import type { Layout } from "../../../nodes/layouts/layout.ts";
import { ruleComment } from "../../../nodes/layouts/own-paths.ts";
import {
  CONTROL_PLANE_ROLES,
  type NodeProcess,
  type Role,
} from "../../../nodes/layouts/processes.ts";
import { say } from "../../../text/say.ts";
import type { ClusterMember, NodeScan } from "../context.ts";
import { rulePackets } from "../operations/network/rules.ts";
import { scanScript } from "./scan-script.ts";

const SCAN_DEADLINE_MS = 5000;
const ROLES: readonly Role[] = [...CONTROL_PLANE_ROLES, "kubelet"];
const LINK = "link:";
const DELAY = "delay:";
const OUR_COMMENT = new RegExp(String.raw`\bcomment "?${ruleComment("")}([^"\s]+)`);

/** Per-machine inputs to scripts. */
export interface NodeSetup {
  readonly layout: Layout;
  /** `fd_service` and `fd_data`: etcd's supervisor and data folder. */
  readonly service: string;
  readonly dataDir: string;
}

/** Sets the script's variables from its arguments. */
const PLACE = "fd_service=$1 fd_data=$2\n";

/**
 * Returns a node's etcd service and data folder. Where no etcd was found, it takes the
 * distribution's defaults, since one may still start.
 */
export function nodeSetup(
  machine: NodeMachine,
  layout: Layout,
  members: readonly Partial<ClusterMember>[],
): NodeSetup {
  const { usual, keeper } = layout.etcd;
  const { service = usual.service, dataDir = usual.dataDir } =
    members.find((member) => member.machine?.name === machine.name) ?? {};
  return { layout, service: keeper({ machine, service }).shellName, dataDir };
}

/**
 * Runs the scan, and parses its output. Throws TARGET_UNREACHABLE if the machine is unreachable or
 * its scan is incomplete.
 */
export async function scanNode(
  machine: NodeMachine,
  { layout, service, dataDir }: NodeSetup,
  signal: AbortSignal,
  timeoutMs: number = SCAN_DEADLINE_MS,
): Promise<NodeScan> {
  const { exitCode, stdout } = await machine.access.script(
    `${PLACE}${scanScript(layout)}`,
    [service, dataDir],
    { timeoutMs },
    signal,
  );
  const scan = exitCode === 0 ? parseScan(stdout) : null;
  if (scan === null) {
    throw createError(
      "TARGET_UNREACHABLE",
      say`could not list the processes on node "${machine.name}" (exit code ${exitCode})`,
      say`investigate on the node: ${`${machine.access.via} sh -c 'ls /proc'`}`,
    );
  }
  const unread = stdout.split("\n").find((line) => line.startsWith("x "));
  if (unread !== undefined) {
    throw createError(
      "TARGET_UNREACHABLE",
      say`the packet filter rules on node "${machine.name}" cannot be read: ${unread.slice(2)}`,
      say`run "iptables-save" and "nft list ruleset" on the node to check for firewall rules left by a drill`,
    );
  }
  return scan;
}

/** Parses the scan script's output. Null if the boot line is missing. */
export function parseScan(text: string): NodeScan | null {
  const lines = text
    .split("\n")
    .map((line) => ({ kind: line.slice(0, 1), rest: line.slice(2).trim() }));
  const of = (kind: string): readonly string[] =>
    lines.flatMap((line) => (line.kind === kind && line.rest !== "" ? [line.rest] : []));
  const [boot] = of("b");
  if (boot === undefined) return null;
  const rules = of("r").flatMap((rule) => parseRule(rule) ?? []);
  return {
    boot: boot.replace(" ", ":"),
    processes: of("p")
      .flatMap((line) => parseProcess(line) ?? [])
      .toSorted((a, b) => Number(a.startTime) - Number(b.startTime)),
    manifests: controlPlaneRoles(of("m")),
    held: controlPlaneRoles(of("h")),
    dataAsides: parseAsides(of("d")),
    pkiAsides: of("k"),
    cuts: sumByTag(rules.filter(({ tag }) => !tag.startsWith(LINK) && !tag.startsWith(DELAY))).map(
      ([tag, packets]) => ({ tag, packets }),
    ),
    linkCuts: sumByTag(rules.filter(({ tag }) => tag.startsWith(LINK))).map(([tag, packets]) => ({
      from: tag.slice(LINK.length),
      packets,
    })),
    linkDelays: of("l").flatMap((line) => parseDelay(line) ?? []),
  };
}

/**
 * Parses `DATA/.TAG`, or `DATA.TAG` where a whole data folder was set aside. Unfinished work has a
 * suffix and belongs to the same tag.
 */
function parseAsides(folders: readonly string[]): NodeScan["dataAsides"] {
  const found = new Map<string, string>();
  for (const folder of folders) {
    const path = folder.replace(/\.(part|discarded)$/, "");
    const tag = /\.(fd-[a-z0-9-]+)$/.exec(path)?.[1];
    if (tag !== undefined && !found.has(tag)) found.set(tag, path);
  }
  return [...found].map(([tag, path]) => ({ tag, path }));
}

function parseDelay(line: string): NodeScan["linkDelays"][number] | null {
  const [from, delay, jitter, rate, state = "gone", held, bytes] = line.split(" ");
  const [delayMs, jitterMs, rateBytes] = [delay, jitter, rate].map(numberOrNull);
  if (from === undefined || delayMs == null || jitterMs == null || rateBytes == null) return null;
  const dead = ["gone", "Z", "X"].includes(state);
  return {
    from,
    delayMs,
    jitterMs,
    rateBytes,
    carriedBytes: numberOrNull(bytes) ?? 0,
    heldMs: dead ? null : numberOrNull(held),
  };
}

function numberOrNull(text: string | undefined): number | null {
  return text !== undefined && /^\d+(\.\d+)?$/.test(text) ? Number(text) : null;
}

function parseProcess(line: string): NodeProcess | null {
  const [name, pid, startTime, state] = line.split(" ");
  const role = ROLES.find((each) => each === name);
  if (role === undefined || startTime === undefined || state === undefined) return null;
  return { role, pid: Number(pid), startTime, stopped: state.toUpperCase() === "T" };
}

function controlPlaneRoles(names: readonly string[]): NodeScan["manifests"] {
  return CONTROL_PLANE_ROLES.filter((role) => names.includes(role));
}

/**
 * A line of iptables-save -c (`[packets:bytes] -A INPUT … --comment "…"`) or of nft list
 * (`… counter packets N bytes N … comment "…"`).
 */
function parseRule(rule: string): { readonly tag: string; readonly packets: number } | null {
  const tag = OUR_COMMENT.exec(rule)?.[1];
  if (tag === undefined) return null;
  return { tag, packets: rulePackets(rule) };
}

function sumByTag(
  rules: readonly { readonly tag: string; readonly packets: number }[],
): readonly (readonly [string, number])[] {
  const sums = new Map<string, number>();
  for (const { tag, packets } of rules) sums.set(tag, (sums.get(tag) ?? 0) + packets);
  return [...sums];
}
