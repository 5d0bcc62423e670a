// Handles the operations on a stopped etcd member's data folder: move or copy it aside, corrupt it,
// restore a snapshot into it, and bring the old data back.

import { dirname } from "node:path";
import { createError, FiredrillError } from "../../../../core/errors.ts";
import { keptTag, restoredTag } from "../../../../core/etcd/kept-data.ts";
import type { dataOperations, resetOperations } from "../../../../core/operations/data.ts";
import type { OpOf } from "../../../../core/operations/index.ts";
import type { Residue } from "../../../../core/target/target.ts";
import { membersOn } from "../../../../core/target/view.ts";
import { needsByteSearch, needsNodeSpace } from "../../../../nodes/access/node-needs.ts";
import { runReadOnly, runScript } from "../../../../nodes/access/run-script.ts";
import { pkiAside } from "../../../../nodes/layouts/own-paths.ts";
import { isRunning } from "../../../../nodes/layouts/processes.ts";
import {
  asidesResidue,
  describeSwap,
  refuseEmptyStart,
} from "../../../../operations/etcd/residue.ts";
import { needsNothing } from "../../../../operations/op-table.ts";
import { printArgv } from "../../../../system/exec.ts";
import { type Message, say } from "../../../../text/say.ts";
import type { Json } from "../../../../util/json.ts";
import { formatSize } from "../../../../util/size.ts";
import type { ClusterContext, ClusterMember } from "../../context.ts";
import {
  byGuardian,
  type Family,
  type Leftovers,
  type NodeWork,
  type OperationNames,
  skipOnNode,
} from "../family.ts";
import { needsData } from "./needs-data.ts";
import { resetEntries } from "./reset.ts";
import { describeRestore, restoreData, restoreNeeds } from "./restore.ts";
import {
  CHANGE_MARKERS,
  DATA_FOLDER,
  DATA_FUNCTIONS,
  FIND_MARKER,
  liveFolderPrefix,
} from "./scripts.ts";

type DataOwner = ClusterMember & Pick<ClusterContext, "layout">;
type AsideOp = Extract<OpOf<OperationNames<typeof dataOperations>>, { tag: string }>;

/** Copying or deleting gigabytes on a slow disk. */
const LONG_MS = 600_000;
const SHORT_MS = 60_000;
/**
 * Space that a running etcd may need besides the copy: it preallocates its write-ahead log in 64 MB
 * segments (SegmentSizeBytes).
 */
const HEADROOM_KIB = 64 * 1024;
const SHOWN_OFFSETS = 20;

export function dataFamily(
  context: ClusterContext,
): Family<OperationNames<typeof dataOperations | typeof resetOperations>> {
  const { memberOf, layout } = context;
  const { liveFolder } = layout.etcd;
  const stopped = async (member: string, signal: AbortSignal): Promise<DataOwner> => ({
    ...(await stoppedMember(member, context, signal)),
    layout,
  });
  const commands = (
    { member, tag }: AsideOp,
    argvs: (data: string, aside: string) => readonly (readonly string[])[],
  ): string => {
    const found = memberOf(member);
    return argvs(`${found.dataDir}/${liveFolder}`, asidePath(found, tag))
      .map((argv) => `${found.machine.access.via} ${printArgv(argv)}`)
      .join(" && ");
  };
  const onNode = ({ op, member, tag }: AsideOp, name: string): NodeWork => ({
    calls: [{ node: memberOf(member).machine.name, what: `${op} ${tag}`, argv: [name, tag] }],
    ordered: true,
  });
  return {
    operations: {
      "data.setAside": {
        perform: async ({ member, tag }, signal) =>
          setAside(await stopped(member, signal), tag, signal),
        describe: (op) => commands(op, (data, aside) => [["mv", data, `${aside}/member`]]),
        needs: ({ member }) => [needsData(memberOf(member), context, liveFolder)],
        undoTimer: byGuardian,
      },
      "data.copyAside": {
        perform: async ({ member, tag }, signal) =>
          copyAside(await stopped(member, signal), tag, signal),
        describe: (op) => commands(op, (data, aside) => [["cp", "-a", data, `${aside}/member`]]),
        needs: ({ member }) => {
          const { machine, dataDir } = memberOf(member);
          const copied = [`${dataDir}/${liveFolder}`];
          return [
            needsNodeSpace(
              machine,
              dataDir,
              say`copy etcd's data`,
              (size) => size + HEADROOM_KIB * 1024,
              copied,
            ),
          ];
        },
        undoTimer: byGuardian,
      },
      "data.bringBack": {
        perform: async ({ member, tag }, signal) =>
          bringBack(await stopped(member, signal), tag, signal),
        describe: (op) =>
          commands(op, (data, aside) => [
            ["rm", "-rf", data],
            ["mv", `${aside}/member`, data],
          ]),
        needs: needsNothing,
        undoTimer: (op) => ({ ...onNode(op, "dm_bring_back"), rewinds: memberOf(op.member) }),
      },
      "data.discardAside": {
        // It doesn't touch the folder in use, and is done when the drill is over and members run
        // again.
        perform: ({ member, tag }, signal) =>
          discardAside({ ...memberOf(member), layout }, tag, signal),
        describe: (op) => commands(op, (_data, aside) => [["rm", "-rf", aside]]),
        needs: needsNothing,
        undoTimer: (op) => onNode(op, "discard_data_aside"),
      },
      "data.keep": {
        perform: ({ member, tag }, signal) =>
          retag({ ...memberOf(member), layout }, "retag_aside", [tag, keptTag(tag)], signal),
        describe: (op) => commands(op, (_data, aside) => [["mv", aside, keptTag(aside)]]),
        needs: needsNothing,
        // A node's timer gets it only after the runner has performed it.
        undoTimer: skipOnNode,
      },
      "data.release": {
        perform: ({ member, tag, keepsRestored }, signal) =>
          retag(
            { ...memberOf(member), layout },
            "release_data",
            [keptTag(tag), tag, keepsRestored ? restoredTag(tag) : ""],
            signal,
          ),
        describe: (op) =>
          commands(op, (data, aside) => [
            ...(op.keepsRestored ? [["mv", data, `${restoredTag(aside)}/member`]] : []),
            ["mv", keptTag(aside), aside],
          ]),
        needs: needsNothing,
        undoTimer: byGuardian,
      },
      "data.flip": {
        perform: async ({ member, marker }, signal) =>
          flip(await stoppedMember(member, context, signal), marker, signal),
        describe: ({ member, marker }) =>
          `${memberOf(member).machine.access.via}: flip one bit in each "${marker}" in ${databasePath(memberOf(member))}`,
        needs: ({ member }) => [needsByteSearch(memberOf(member).machine)],
        undoTimer: byGuardian,
      },
      "data.restore": {
        perform: async (op, signal) =>
          restoreData(op, await stoppedMember(op.member, context, signal), context, signal),
        describe: (op) => describeRestore(op, context),
        needs: ({ member, snapshot }, before) =>
          restoreNeeds(memberOf(member), snapshot, before, context),
        undoTimer: byGuardian,
      },
      ...resetEntries(context, stopped),
    },
    shell: DATA_FUNCTIONS,
    residue: { files: (found) => dataResidue(found, layout) },
  };
}

function dataResidue(
  { view, nodes, memberOn, ignoreTags }: Leftovers,
  { etcd: { liveFolder }, certificates: { folder: keysFolder } }: ClusterContext["layout"],
): readonly Residue[] {
  const lone = (view.machines ?? []).filter(
    ({ controlPlane, name }) => !controlPlane && membersOn(view, name).length === 0,
  );
  // These machines run no etcd, so their data never needs restoring.
  const idle = new Set(lone.map(({ name }) => name));
  return asidesResidue(
    nodes.flatMap(({ node, scan }) =>
      scan.dataAsides.map((aside) => {
        const live = `${dirname(aside.path)}/${liveFolder}`;
        const swap = [
          describeSwap(live, `${aside.path}/member`, `${aside.path}/newer`),
          ...(scan.pkiAsides.includes(aside.tag)
            ? [printArgv(["cp", "-a", `${pkiAside(aside.tag)}/.`, keysFolder])]
            : []),
        ].join(" && ");
        return { ...aside, member: memberOn(node), swap };
      }),
    ),
    (name) =>
      idle.has(name) ||
      nodes.some(({ node, scan }) => memberOn(node) === name && isRunning(scan, "etcd")),
    ignoreTags,
  );
}

function asidePath({ dataDir }: ClusterMember, tag: string): string {
  return `${dataDir}/.${tag}`;
}

function databasePath({ dataDir }: ClusterMember): string {
  return `${dataDir}/member/snap/db`;
}

async function setAside(member: DataOwner, tag: string, signal: AbortSignal): Promise<Json> {
  const { machine, dataDir } = member;
  const path = asidePath(member, tag);
  const did = await call(
    member,
    "set_data_aside",
    [tag],
    say`moving etcd's data to a backup folder`,
    signal,
  );
  if (did === "both") {
    throw createError(
      "DATA_DIR_UNUSABLE",
      say`cannot move "${dataDir}" on node "${machine.name}": the destination "${path}" already exists`,
      say`either the data folder or the destination folder is left over from another run; inspect both, and move the leftover folder elsewhere`,
    );
  }
  const outcome: Readonly<Record<string, string>> = {
    already: "already aside",
    nothing: "nothing: there was no data",
  };
  return { node: machine.name, path, did: outcome[did] ?? did };
}

async function copyAside(member: DataOwner, tag: string, signal: AbortSignal): Promise<Json> {
  const { machine, dataDir } = member;
  const path = asidePath(member, tag);
  const outcome = await call(
    member,
    "copy_data_aside",
    [tag, String(HEADROOM_KIB)],
    say`copying etcd's data`,
    signal,
  );
  const [did = "", first = "0", second = "0"] = outcome.split(" ");
  if (did === "absent") throw noData(member, dataDir);
  if (did === "space") throw noSpace(member, Number(first), Number(second));
  if (did === "already") return { node: machine.name, path, did: "already aside" };
  return { node: machine.name, path, did: "copied", sizeBytes: Number(first) * 1024 };
}

async function bringBack(member: DataOwner, tag: string, signal: AbortSignal): Promise<Json> {
  const did = await call(member, "bring_back_data", [tag], say`bringing etcd's data back`, signal);
  return {
    node: member.machine.name,
    path: member.dataDir,
    did: did === "back" ? "brought back" : "nothing: nothing was aside",
  };
}

async function discardAside(member: DataOwner, tag: string, signal: AbortSignal): Promise<Json> {
  const did = await call(
    member,
    "discard_data_aside",
    [tag],
    say`removing the saved copy of etcd's data`,
    signal,
  );
  return {
    node: member.machine.name,
    path: asidePath(member, tag),
    did: did === "removed" ? "removed" : "nothing: nothing was aside",
  };
}

async function retag(
  member: DataOwner,
  name: "retag_aside" | "release_data",
  tags: readonly string[],
  signal: AbortSignal,
): Promise<Json> {
  const did = await call(member, name, tags, say`moving etcd's data to a backup folder`, signal);
  return { node: member.machine.name, did };
}

/** Throws if a member has no data because a drill has set it aside. */
export async function requireData(
  member: ClusterMember,
  { layout }: Pick<ClusterContext, "layout">,
  signal: AbortSignal,
): Promise<void> {
  const what = say`looking for etcd's data`;
  if ((await call({ ...member, layout }, "find_data", [], what, signal)) === "aside")
    throw refuseEmptyStart(member.name);
}

async function flip(member: ClusterMember, marker: string, signal: AbortSignal): Promise<Json> {
  const { machine } = member;
  const database = databasePath(member);
  const found = await runReadOnly(
    machine,
    FIND_MARKER,
    [database, marker],
    { timeoutMs: LONG_MS, what: say`searching etcd's database` },
    signal,
  );
  if (found === "absent") throw noData(member, database);
  if (found.includes("broken"))
    throw createError(
      "TOOL_MISSING",
      say`grep on node "${machine.name}" does not support -a, -b and -o, which are needed to search etcd's database`,
      say`install GNU grep on the node`,
    );
  const offsets = found
    .split("\n")
    .filter((line) => line !== "")
    .map(Number);
  if (offsets.length === 0) {
    throw createError(
      "DATA_DIR_UNUSABLE",
      say`"${database}" on node "${machine.name}" does not contain the marker "${marker}"`,
      say`before stopping the member, write the marker to etcd and wait for the next commit to disk (every 100 ms)`,
    );
  }
  // The last byte of the marker: its length stays, so the database stays readable and only its
  // content is wrong.
  const bytes = Buffer.from(marker);
  const wrong = bytes.readUInt8(bytes.length - 1) ^ 1;
  const change = { timeoutMs: SHORT_MS, what: say`changing etcd's database` } as const;
  await runScript(
    machine,
    CHANGE_MARKERS,
    [database, marker, wrong.toString(8).padStart(3, "0"), ...offsets.map(String)],
    change,
    signal,
  );
  return {
    node: machine.name,
    path: database,
    flipped: offsets.length,
    offsets: offsets.slice(0, SHOWN_OFFSETS),
  };
}

/** Looks up a member, and refuses while its etcd runs or its keeper may start it. */
export async function stoppedMember(
  name: string,
  context: ClusterContext,
  signal: AbortSignal,
): Promise<ClusterMember> {
  const member = context.memberOf(name);
  const { machine } = member;
  const scan = await context.scan(machine, signal);
  const runs = isRunning(scan, "etcd");
  if (!runs && !scan.manifests.includes("etcd")) return member;
  const why: Message = runs
    ? say`etcd is still running`
    : context.layout.etcd.keeper(member).whyItMayStart;
  throw createError(
    "DATA_DIR_UNUSABLE",
    say`it is not safe to change the etcd data on node "${machine.name}": ${why}`,
    say`stop member "${name}" first`,
  );
}

async function call(
  { machine, dataDir, layout }: DataOwner,
  name: string,
  args: readonly string[],
  what: Message,
  signal: AbortSignal,
): Promise<string> {
  return runScript(
    machine,
    `${liveFolderPrefix(layout)}${DATA_FOLDER}${DATA_FUNCTIONS}\n"$@"`,
    [dataDir, name, ...args],
    { timeoutMs: LONG_MS, what },
    signal,
  );
}

function noSpace({ machine }: ClusterMember, freeKib: number, neededKib: number): FiredrillError {
  const [free, needed] = [formatSize(freeKib * 1024), formatSize(neededKib * 1024)];
  const node = machine.name;
  return createError(
    "DATA_DIR_UNUSABLE",
    say`etcd's disk on node "${node}" has ${free} free, but needs ${needed}`,
    say`free some space on "${node}"`,
  );
}

function noData({ machine }: ClusterMember, path: string): FiredrillError {
  return createError(
    "DATA_DIR_UNUSABLE",
    say`there is no "${path}" on node "${machine.name}"`,
    say`the member has never been started, or its data was moved`,
  );
}
