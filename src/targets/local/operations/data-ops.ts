// Operations on a stopped member's data folder. Every change is committed by one rename, so a
// killed runner leaves either the old or the new state, and repeating the operation finishes it.
// `data` is the member's folder, `data.<tag>` the copy set aside, and `data.<tag>.part` and
// `data.<tag>.discarded` are unfinished work.

import { lstat, readdir, rename, rm, rmdir } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { createError, FiredrillError } from "../../../core/errors.ts";
import { keptTag, restoredTag } from "../../../core/etcd/kept-data.ts";
import {
  type AsideFound,
  describeSwap,
  refuseEmptyStart,
} from "../../../operations/etcd/residue.ts";
import { snapshotTool } from "../../../system/assets/etcd.ts";
import type { EtcdTools } from "../../../system/assets/etcd-probe.ts";
import { printArgv } from "../../../system/exec.ts";
import { requireSpace } from "../../../system/free-space.ts";
import { say } from "../../../text/say.ts";
import { ifMissing } from "../../../util/attempt.ts";
import { fsyncFolder } from "../../../util/files/atomic-file.ts";
import type { Json } from "../../../util/json.ts";
import { copyTree, findOffsets, flipBits, treeSize } from "./data-files.ts";
import {
  type DataContext,
  type DataOp,
  describeRestore,
  restoreData,
  restorePart,
} from "./data-restore.ts";
import { leaveReceipt, receiptPath } from "./receipts.ts";

/**
 * Free space that a running etcd needs besides the copy, since it preallocates its write-ahead log
 * in 64 MB segments (SegmentSizeBytes).
 */
export const HEADROOM_BYTES = 64 * 1024 * 1024;
const ASIDE = /^(fd-[a-z0-9-]+)(?:\.part|\.discarded)?$/;
const MAX_SHOWN_OFFSETS = 20;

/**
 * Runs one operation on a data folder and returns what it did. Refuses while the member runs,
 * except for `data.discardAside` and `data.keep`.
 */
export async function performDataOp(
  op: DataOp,
  context: DataContext,
  signal: AbortSignal,
): Promise<Json> {
  signal.throwIfAborted();
  const data = context.dataDir(op.member);
  if (op.op === "data.release" && !(await exists(asidePath(data, keptTag(op.tag)))))
    return { did: "nothing: nothing was kept" };
  const isAsideOnly = op.op === "data.discardAside" || op.op === "data.keep";
  if (!isAsideOnly && (await context.isRunning(op.member))) {
    const { member } = op;
    throw createError(
      "DATA_DIR_UNUSABLE",
      say`cannot change the data folder while member "${member}" is running`,
      say`stop "${member}" first`,
    );
  }
  switch (op.op) {
    case "data.setAside":
      return setAside(data, asidePath(data, op.tag));
    case "data.copyAside":
      return copyAside(data, asidePath(data, op.tag), signal);
    case "data.bringBack":
      return bringBack(data, op.tag);
    case "data.discardAside":
      return discardAside(data, asidePath(data, op.tag));
    case "data.keep":
      return renameIfPresent(asidePath(data, op.tag), asidePath(data, keptTag(op.tag)));
    case "data.release":
      if (op.keepsRestored) await renameIfPresent(data, asidePath(data, restoredTag(op.tag)));
      return renameIfPresent(asidePath(data, keptTag(op.tag)), asidePath(data, op.tag));
    case "data.flip":
      return flip(join(data, "member", "snap", "db"), op.marker, signal);
    case "data.restore":
      if (!(await isAbsentOrEmpty(data))) {
        throw createError(
          "DATA_DIR_UNUSABLE",
          say`cannot restore a snapshot into "${data}": it already holds data`,
          say`move the existing etcd data of "${op.member}" to another folder first`,
        );
      }
      return restoreData(op, data, context, signal);
  }
}

/** The command line equivalent to `performDataOp`, for a plan. */
export function describeDataOp(op: DataOp, context: DataContext): string {
  const data = context.dataDir(op.member);
  switch (op.op) {
    case "data.setAside":
      return printArgv(["mv", data, asidePath(data, op.tag)]);
    case "data.copyAside":
      return printArgv(["cp", "-a", data, asidePath(data, op.tag)]);
    case "data.bringBack":
      return `${printArgv(["rm", "-rf", data])} && ${printArgv(["mv", asidePath(data, op.tag), data])}`;
    case "data.discardAside":
      return printArgv(["rm", "-rf", asidePath(data, op.tag)]);
    case "data.keep":
      return printArgv(["mv", asidePath(data, op.tag), asidePath(data, keptTag(op.tag))]);
    case "data.release":
      return [
        ...(op.keepsRestored ? [["mv", data, asidePath(data, restoredTag(op.tag))]] : []),
        ["mv", asidePath(data, keptTag(op.tag)), asidePath(data, op.tag)],
      ]
        .map((argv) => printArgv(argv))
        .join(" && ");
    case "data.flip":
      return `flip one bit in each "${op.marker}" in ${printArgv([join(data, "member", "snap", "db")])}`;
    case "data.restore":
      return describeRestore(op, data, context, describedTool(context.tools));
  }
}

/** Scans for data set aside next to the members' data folders, one entry per tag. */
export async function findAsides(
  context: DataContext,
  members: readonly string[],
): Promise<readonly AsideFound[]> {
  const found: AsideFound[] = [];
  for (const member of members) {
    const data = context.dataDir(member);
    const prefix = `${basename(data)}.`;
    const names = await readdir(dirname(data)).catch(ifMissing([]));
    const tags = names
      .filter((name) => name.startsWith(prefix))
      .map((name) => ASIDE.exec(name.slice(prefix.length))?.[1]);
    for (const tag of new Set(tags.filter((each) => each !== undefined))) {
      const path = asidePath(data, tag);
      found.push({ member, tag, path, swap: describeSwap(data, path, `${data}.newer`) });
    }
  }
  return found;
}

/** Throws if a member has no data because a drill has set it aside. */
export async function requireData(context: DataContext, member: string): Promise<void> {
  if (!(await isAbsentOrEmpty(context.dataDir(member)))) return;
  if ((await findAsides(context, [member])).length > 0) throw refuseEmptyStart(member);
}

async function renameIfPresent(from: string, to: string): Promise<Json> {
  if (!(await exists(from))) return { path: to, did: "nothing: there was no data" };
  await renameDurably(from, to);
  return { path: to, did: "renamed" };
}

async function setAside(data: string, aside: string): Promise<Json> {
  const isPresent = await exists(data);
  if (await exists(aside)) {
    if (isPresent && !(await isAbsentOrEmpty(data))) {
      throw createError(
        "DATA_DIR_UNUSABLE",
        say`cannot move "${data}": the destination "${aside}" already exists`,
        say`either the data folder or the destination folder is left over from another run; inspect both, and move the leftover folder elsewhere`,
      );
    }
    if (isPresent) await rmdir(data);
    return { path: aside, did: "already aside" };
  }
  // The goal is already met, as after a replacement that was interrupted before its first start.
  if (!isPresent) return { path: aside, did: "nothing: there was no data" };
  await renameDurably(data, aside);
  return { path: aside, did: "renamed" };
}

async function copyAside(data: string, aside: string, signal: AbortSignal): Promise<Json> {
  if (await exists(aside)) return { path: aside, did: "already aside" };
  if (!(await exists(data))) throw noData(data);
  const sizeBytes = await treeSize(data, signal);
  await requireSpace(dirname(data), sizeBytes + HEADROOM_BYTES);
  const part = `${aside}.part`;
  await rm(part, { recursive: true, force: true });
  await copyTree(data, part, signal);
  await renameDurably(part, aside);
  return { path: aside, did: "copied", sizeBytes };
}

async function bringBack(data: string, tag: string): Promise<Json> {
  const aside = asidePath(data, tag);
  const discarded = `${aside}.discarded`;
  for (const part of [`${aside}.part`, restorePart(data)])
    await rm(part, { recursive: true, force: true });
  if (!(await exists(aside))) {
    // Without an aside, the data that was about to be discarded may be the only copy.
    if ((await exists(discarded)) && !(await exists(data))) await renameDurably(discarded, data);
    else await rm(discarded, { recursive: true, force: true });
    if (!(await exists(receiptPath(data, tag)))) await leaveReceipt(data, tag, [data]);
    return { path: data, did: "nothing: nothing was aside" };
  }
  await leaveReceipt(aside, tag, [aside, data, discarded]);
  // 1. Move the current data away. After a crash here, the retry finds the aside and continues with 2.
  if (await exists(data)) {
    await rm(discarded, { recursive: true, force: true });
    await renameDurably(data, discarded);
  }
  // 2. Move the aside back. After a crash here, the retry finds no aside and does 3.
  await renameDurably(aside, data);
  // 3. Only now is anything deleted.
  await rm(discarded, { recursive: true, force: true });
  return { path: data, did: "brought back" };
}

async function discardAside(data: string, aside: string): Promise<Json> {
  const isPresent = await exists(aside);
  for (const path of [aside, `${aside}.part`, `${aside}.discarded`])
    await rm(path, { recursive: true, force: true });
  fsyncFolder(dirname(data));
  return { path: aside, did: isPresent ? "removed" : "nothing: nothing was aside" };
}

async function flip(file: string, marker: string, signal: AbortSignal): Promise<Json> {
  if (!(await exists(file))) throw noData(file);
  const bytes = Buffer.from(marker);
  const offsets = await findOffsets(file, bytes, signal);
  if (offsets.length === 0) {
    throw createError(
      "DATA_DIR_UNUSABLE",
      say`"${file}" does not contain the marker "${marker}"`,
      say`before stopping the member, write the marker to etcd and wait for the next commit to disk (every 100 ms)`,
    );
  }
  // Flip the marker's last byte. Its length is unchanged, so the database stays readable and only
  // its content is wrong.
  await flipBits(
    file,
    offsets.map((offset) => offset + bytes.length - 1),
  );
  return { path: file, flipped: offsets.length, offsets: offsets.slice(0, MAX_SHOWN_OFFSETS) };
}

function asidePath(data: string, tag: string): string {
  return `${data}.${tag}`;
}

/** A plan can be printed even without a suitable tool; running it reports the problem. */
function describedTool(tools: EtcdTools): string {
  try {
    return snapshotTool(tools);
  } catch {
    return "etcdutl";
  }
}

async function renameDurably(from: string, to: string): Promise<void> {
  await rename(from, to);
  fsyncFolder(dirname(to));
}

async function exists(path: string): Promise<boolean> {
  return (await lstat(path).catch((error: unknown) => nullIfMissing(error))) !== null;
}

function nullIfMissing(error: unknown): null {
  if (error instanceof Error && "code" in error && error.code === "ENOENT") return null;
  throw error;
}

async function isAbsentOrEmpty(folder: string): Promise<boolean> {
  return !(await exists(folder)) || (await readdir(folder)).length === 0;
}

function noData(path: string): FiredrillError {
  return createError(
    "DATA_DIR_UNUSABLE",
    say`there is no "${path}"`,
    say`the member has never been started, or its data was moved`,
  );
}
