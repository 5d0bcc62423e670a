// What drills do to the data of an etcd member while it is down.

import { FiredrillError } from "../../../../core/errors.ts";
import type { Op } from "../../../../core/op.ts";
import { errorOf } from "../../../../core/recorded.ts";
import { type Message, say } from "../../../../text/say.ts";
import type { Json } from "../../../../util/json.ts";
import { formatSize } from "../../../../util/size.ts";
import { runScript } from "../../../access/run-script.ts";
import { printArgv } from "../../../tools/exec.ts";
import type { ClusterContext, ClusterMember, Places } from "../../context.ts";
import { describeRestore, restoreData } from "./restore.ts";
import { CHANGE_MARKERS, DATA_FOLDER, DATA_FUNCTIONS, FIND_MARKER } from "./scripts.ts";

export type DataOp = Extract<Op, { op: `data.${string}` }>;

/** Copying or deleting gigabytes on a slow disk. */
const LONG_MS = 600_000;
const SHORT_MS = 60_000;
/** What a running etcd may need besides a copy of its data: it reserves write-ahead log in pieces of 64 MB (SegmentSizeBytes). */
export const HEADROOM_KIB: number = 64 * 1024;
const SHOWN_OFFSETS = 20;

/** Carries out one operation on a node's etcd data. Refuses while etcd runs there or may be started, but for `data.discardAside`. */
export async function performDataOp(op: DataOp, context: ClusterContext, signal: AbortSignal): Promise<Json> {
  signal.throwIfAborted();
  const member = context.memberOf(op.member);
  const { machine, dataDir } = member;
  // Removing what was set aside does not touch the folder in use, and is done when the drill is over and members run again.
  if (op.op !== "data.discardAside") await requireStill(member, context, signal);
  switch (op.op) {
    case "data.setAside":
      return setAside(member, op.tag, signal);
    case "data.copyAside":
      return copyAside(member, op.tag, signal);
    case "data.bringBack": {
      const did = await call(member, "bring_back_data", [op.tag], say`bringing etcd's data back`, signal);
      return { node: machine.name, path: dataDir, did: did === "back" ? "brought back" : "nothing: nothing was aside" };
    }
    case "data.discardAside": {
      const did = await call(member, "discard_data_aside", [op.tag], say`removing etcd data that was set aside`, signal);
      return { node: machine.name, path: asideOf(member, op.tag), did: did === "removed" ? "removed" : "nothing: nothing was aside" };
    }
    case "data.flip":
      return flip(member, op.marker, signal);
    case "data.restore":
      return restoreData(op, member, context, signal);
  }
}

/** The command line that does the same as `performDataOp`, for a plan. */
export function describeDataOp(op: DataOp, places: Pick<Places, "memberOf">): string {
  const member = places.memberOf(op.member);
  const { via } = member.machine.access;
  const data = `${member.dataDir}/member`;
  const aside = "tag" in op ? asideOf(member, op.tag) : "";
  switch (op.op) {
    case "data.setAside":
      return `${via} ${printArgv(["mv", data, `${aside}/member`])}`;
    case "data.copyAside":
      return `${via} ${printArgv(["cp", "-a", data, `${aside}/member`])}`;
    case "data.bringBack":
      return `${via} ${printArgv(["rm", "-rf", data])} && ${via} ${printArgv(["mv", `${aside}/member`, data])}`;
    case "data.discardAside":
      return `${via} ${printArgv(["rm", "-rf", aside])}`;
    case "data.flip":
      return `${via}: flip one bit in each "${op.marker}" in ${databaseOf(member)}`;
    case "data.restore":
      return describeRestore(op, places);
  }
}

function asideOf({ dataDir }: ClusterMember, tag: string): string {
  return `${dataDir}/.${tag}`;
}

function databaseOf({ dataDir }: ClusterMember): string {
  return `${dataDir}/member/snap/db`;
}

async function setAside(member: ClusterMember, tag: string, signal: AbortSignal): Promise<Json> {
  const { machine, dataDir } = member;
  const path = asideOf(member, tag);
  const did = await call(member, "set_data_aside", [tag], say`setting etcd's data aside`, signal);
  if (did === "both") {
    throw errorOf(
      "DATA_DIR_UNUSABLE",
      say`on node "${machine.name}" "${path}" is already there, and "${dataDir}" holds data as well`,
      say`one of the two is from another run: move it away by hand after looking at both`,
    );
  }
  const told: Readonly<Record<string, string>> = { already: "already aside", nothing: "nothing: there was no data" };
  return { node: machine.name, path, did: told[did] ?? did };
}

async function copyAside(member: ClusterMember, tag: string, signal: AbortSignal): Promise<Json> {
  const { machine, dataDir } = member;
  const path = asideOf(member, tag);
  const told = await call(member, "copy_data_aside", [tag, String(HEADROOM_KIB)], say`copying etcd's data`, signal);
  const [did = "", first = "0", second = "0"] = told.split(" ");
  if (did === "absent") throw noData(member, dataDir);
  if (did === "space") throw noSpace(member, Number(first), Number(second));
  if (did === "already") return { node: machine.name, path, did: "already aside" };
  return { node: machine.name, path, did: "copied", sizeBytes: Number(first) * 1024 };
}

async function flip(member: ClusterMember, marker: string, signal: AbortSignal): Promise<Json> {
  const { machine } = member;
  const database = databaseOf(member);
  const found = await runScript(
    machine,
    FIND_MARKER,
    [database, marker],
    { timeoutMs: LONG_MS, what: say`searching etcd's database` },
    signal,
  );
  if (found === "absent") throw noData(member, database);
  if (found.includes("broken"))
    throw errorOf(
      "TOOL_MISSING",
      say`grep on node "${machine.name}" cannot search a database for where a text begins (-a, -b, -o)`,
      say`install GNU grep on the node`,
    );
  const offsets = found
    .split("\n")
    .filter((line) => line !== "")
    .map(Number);
  if (offsets.length === 0) {
    throw errorOf(
      "DATA_DIR_UNUSABLE",
      say`"${database}" on node "${machine.name}" does not contain the marker "${marker}"`,
      say`write the marker and let etcd commit it (it does so every 100 ms) before its member is stopped`,
    );
  }
  // The last byte of the marker: its length stays, so the database stays readable and only its content is wrong.
  const bytes = Buffer.from(marker);
  const wrong = bytes.readUInt8(bytes.length - 1) ^ 1;
  const change = { timeoutMs: SHORT_MS, what: say`changing etcd's database` } as const;
  await runScript(machine, CHANGE_MARKERS, [database, marker, wrong.toString(8).padStart(3, "0"), ...offsets.map(String)], change, signal);
  return { node: machine.name, path: database, flipped: offsets.length, offsets: offsets.slice(0, SHOWN_OFFSETS) };
}

/** etcd is not there, and nothing would bring it back at any moment: neither a kubelet that has its manifest, nor systemd. */
async function requireStill({ machine, service, name }: ClusterMember, context: ClusterContext, signal: AbortSignal): Promise<void> {
  const { processes, manifests } = await context.scan(machine, signal);
  const runs = processes.some(({ role }) => role === "etcd");
  if (!runs && !manifests.includes("etcd")) return;
  const free: Message =
    service.kind === "unit"
      ? say`nothing holds ${service.unit} back, so systemd may start it at any moment`
      : say`its manifest is in place, so the kubelet may start etcd at any moment`;
  const why = runs ? say`etcd runs there` : free;
  throw errorOf(
    "DATA_DIR_UNUSABLE",
    say`the etcd data of node "${machine.name}" must not be touched: ${why}`,
    say`stop member "${name}" first`,
  );
}

async function call(
  { machine, dataDir }: ClusterMember,
  name: string,
  args: readonly string[],
  what: Message,
  signal: AbortSignal,
): Promise<string> {
  return runScript(machine, `${DATA_FOLDER}${DATA_FUNCTIONS}\n"$@"`, [dataDir, name, ...args], { timeoutMs: LONG_MS, what }, signal);
}

function noSpace({ machine }: ClusterMember, freeKib: number, neededKib: number): FiredrillError {
  const [free, needed] = [formatSize(freeKib * 1024), formatSize(neededKib * 1024)];
  const node = machine.name;
  return errorOf(
    "DATA_DIR_UNUSABLE",
    say`the disk of node "${node}" has ${free} free beside etcd's data and ${needed} are needed`,
    say`free some space on "${node}"`,
  );
}

function noData({ machine }: ClusterMember, path: string): FiredrillError {
  return errorOf(
    "DATA_DIR_UNUSABLE",
    say`there is no "${path}" on node "${machine.name}"`,
    say`the member has never been started, or its data was moved`,
  );
}
