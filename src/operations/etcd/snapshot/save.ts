// Saves a snapshot with etcdctl, so that the report shows the command an operator would type. The
// file is hashed while it grows, which avoids a second pass over many gigabytes.

import { type FileHandle, open, rename, rm } from "node:fs/promises";
import { dirname } from "node:path";
import type { EtcdClients } from "../../../clients/etcd/client.ts";
import { createError } from "../../../core/errors.ts";
import { etcdctlTls } from "../../../core/etcd/etcdctl.ts";
import type { OpOf } from "../../../core/operations/index.ts";
import type { Connection } from "../../../core/target/target.ts";
import type { EtcdTools } from "../../../system/assets/etcd-probe.ts";
import { printArgv, runTool } from "../../../system/exec.ts";
import { etcdToolEnv } from "../../../system/tool-env.ts";
import { type Message, say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { monoMs, sleep } from "../../../util/clock.ts";
import { fsyncFolder } from "../../../util/files/atomic-file.ts";
import type { Json } from "../../../util/json.ts";
import { timeForSize } from "../../../util/size.ts";
import { readTrailer, type Trailer, trailerTally } from "./trailer.ts";

type SaveOp = OpOf<"snapshot.save">;

/**
 * Check the member's status first, because `snapshot save` would wait for a stopped member until
 * the timeout.
 */
const STATUS_MS = 15_000;
const PIECE_BYTES = 1 << 20;
const POLL_EVERY_MS = 20;

/** The equivalent command line, for a plan. */
export function describeSave({ member, file }: SaveOp, context: SnapshotContext): string {
  return printArgv(saveArgv(member, file, context));
}

/**
 * Saves to `file`, which appears only once it is complete and on disk. `takenAtMonoMs` is just
 * before the snapshot was taken.
 */
export async function saveSnapshot(
  { member, file }: SaveOp,
  context: SnapshotContext,
  signal: AbortSignal,
): Promise<Json> {
  const part = `${file}.part`;
  const [program = "", ...args] = saveArgv(member, part, context);
  await rm(part, { force: true });
  const { dbSizeBytes } = await context.clients.of(member).status(STATUS_MS);
  const takenAtMonoMs = monoMs();
  try {
    const saving = runTool(
      program,
      args,
      { timeoutMs: timeForSize(dbSizeBytes), env: etcdToolEnv(), ownGroup: true },
      signal,
    );
    // etcdctl appends another ".part" while writing, and renames the file at the end.
    const [result, trailer] = await Promise.all([
      saving,
      readAsWritten(`${part}.part`, part, saving, signal),
    ]);
    if (!trailer.ok) {
      const broken: Message = say`the new snapshot of "${member}" is damaged: ${trailer.detail}`;
      throw createError(
        "SNAPSHOT_INVALID",
        broken,
        say`check that member's disk and log, and take the snapshot from another member`,
      );
    }
    await using handle = await open(part, "r");
    // A snapshot holds every Secret of a cluster.
    await handle.chmod(0o600);
    await handle.sync();
    await rename(part, file);
    fsyncFolder(dirname(file));
    const { sizeBytes, sha256 } = trailer;
    return {
      argv: result.argv,
      tookMs: result.tookMs,
      member,
      file,
      sizeBytes,
      sha256,
      takenAtMonoMs,
    };
  } finally {
    // An interrupted etcdctl leaves its own unfinished file next to ours.
    for (const left of [part, `${part}.part`]) await rm(left, { force: true });
  }
}

function saveArgv(member: string, file: string, context: SnapshotContext): readonly string[] {
  const { members, tls } = context.connection;
  const url = members.find(({ name }) => name === member)?.clientUrl;
  if (url === undefined) {
    const names = members.map(({ name }) => name).join(", ");
    throw createError(
      "NOTHING_PICKED",
      say`there is no member "${member}" to take a snapshot of`,
      say`members are ${names}`,
    );
  }
  const certificates = Object.entries(etcdctlTls(tls)).map(
    ([name, file]) => `--${name.toLowerCase()}=${file}`,
  );
  return [context.tools.etcdctl, `--endpoints=${url}`, ...certificates, "snapshot", "save", file];
}

/**
 * Verifies a snapshot while a program writes it sequentially to `growing` and then renames it to
 * `finished`. If it was written any other way, reads the finished file instead.
 */
export async function readAsWritten(
  growing: string,
  finished: string,
  writing: Promise<unknown>,
  signal: AbortSignal,
): Promise<Trailer> {
  const tally = trailerTally();
  const piece = Buffer.allocUnsafe(PIECE_BYTES);
  let handle: FileHandle | null = null;
  try {
    for (let isWritten = false; ;) {
      handle ??= await orUnknown(open(growing, "r"));
      if (handle !== null) await readAppended(handle, piece, tally.add);
      if (isWritten) break;
      isWritten = await Promise.race([
        writing.then(() => true),
        sleep(POLL_EVERY_MS, signal).then(() => false),
      ]);
    }
    return (await isSameFile(handle, finished)) ? tally.end() : await readTrailer(finished, signal);
  } finally {
    await handle?.close();
  }
}

/** Reads newly appended bytes, up to the current end of the file. */
async function readAppended(
  handle: FileHandle,
  piece: Buffer,
  add: (piece: Buffer) => void,
): Promise<void> {
  for (let read = piece.length; read === piece.length;) {
    read = (await handle.read(piece, 0, piece.length, null)).bytesRead;
    add(piece.subarray(0, read));
  }
}

async function isSameFile(handle: FileHandle | null, file: string): Promise<boolean> {
  if (handle === null) return false;
  await using other = await open(file, "r");
  const [own, its] = [await handle.stat(), await other.stat()];
  return own.ino === its.ino && own.dev === its.dev;
}

export interface SnapshotContext {
  readonly tools: EtcdTools;
  readonly connection: Connection;
  readonly clients: EtcdClients;
  readonly scratchDir: string;
}
