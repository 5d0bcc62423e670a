// Locates backups: a file, an object in a bucket, or a folder of either that a backup job fills.

import type { Dirent } from "node:fs";
import { mkdir, readdir, stat } from "node:fs/promises";
import { join, normalize, posix } from "node:path";
import { createError, errorText, FiredrillError } from "../../core/errors.ts";
import { readSnapshotTime } from "../../operations/etcd/snapshot/time.ts";
import { requireSpace } from "../../system/free-space.ts";
import { say } from "../../text/say.ts";
import { onCode, orUnknown } from "../../util/attempt.ts";
import { bucketPlace } from "../../util/files/bucket-address.ts";
import type { Env } from "../../util/files/user-folders.ts";
import { fetchObject, listBackupObjects, peekObject } from "./bucket.ts";
import { dataTime, isIgnoredFolder, MAX_DEPTH } from "./candidates.ts";
import { type Content, type Peek, peekFile } from "./content.ts";
import type { FoundBackup } from "./found.ts";
import { chooseBackup } from "./newest.ts";

export interface Listing {
  /** Common prefix of the files' paths. */
  readonly from: string;
  readonly files: readonly FoundBackup[];
  readonly peek: (backup: FoundBackup) => Peek;
}

/**
 * Lists the files at a path or in a bucket. Throws SNAPSHOT_INVALID if the location doesn't exist,
 * BACKUP_UNREACHABLE if it can't be read.
 */
export async function listPlace(from: string, env: Env, signal: AbortSignal): Promise<Listing> {
  const place = bucketPlace(from);
  if (place === null)
    return {
      from: normalize(from),
      files: await listFiles(normalize(from)),
      peek: ({ file }) => peekFile(file),
    };
  return {
    from,
    files: await listBackupObjects(place, env, signal),
    peek: (object) => peekObject(object, env, signal),
  };
}

/**
 * The newest etcd snapshot, as far as can be told without fetching or unpacking any. Throws like
 * `listPlace`, and also if there is no snapshot.
 */
export async function findBackup(
  address: string,
  env: Env,
  signal: AbortSignal,
): Promise<FoundBackup & { readonly content: Content; readonly dataAt: Date }> {
  const { files, from, peek } = await listPlace(address, env, signal);
  const readTime = async ({ file }: FoundBackup): Promise<Date | null> =>
    bucketPlace(file) === null ? readSnapshotTime(file) : null;
  const choice = await chooseBackup(files, { from, kind: "etcd", peek, readTime }, signal);
  if (choice === undefined)
    throw createError(
      "SNAPSHOT_INVALID",
      say`there is no snapshot in "${address}"`,
      say`check the path, and whether the backup job ran`,
    );
  return {
    ...choice.chosen.backup,
    content: choice.chosen.content,
    dataAt: dataTime(choice.chosen),
  };
}

/** The backup as a file or directory on this machine: itself, or fetched into `folder`. */
export async function fetchBackup(
  backup: FoundBackup,
  folder: string,
  env: Env,
  signal: AbortSignal,
): Promise<string> {
  if (bucketPlace(backup.file) === null) return backup.file;
  await requireSpace(folder, backup.sizeBytes);
  const fetched = join(folder, "fetched");
  if (backup.parts === undefined) await fetchObject(backup, fetched, env, signal);
  else await mkdir(fetched, { mode: 0o700 });
  for (const part of backup.parts ?? [])
    await fetchObject(part, join(fetched, posix.basename(part.file)), env, signal);
  return fetched;
}

async function listFiles(from: string): Promise<readonly FoundBackup[]> {
  try {
    const info = await stat(from);
    if (!info.isDirectory()) return [{ file: from, sizeBytes: info.size, takenAt: info.mtime }];
    return await listFolder(from, MAX_DEPTH);
  } catch (error) {
    throw listingError(from, error);
  }
}

async function listFolder(folder: string, deeper: number): Promise<readonly FoundBackup[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  return (await Promise.all(entries.map((entry) => listEntry(folder, entry, deeper)))).flat();
}

async function listEntry(
  folder: string,
  entry: Dirent,
  deeper: number,
): Promise<readonly FoundBackup[]> {
  const file = join(folder, entry.name);
  // A copy of etcd's data folder is never rehearsed, but shows that the location isn't empty.
  if (entry.name === "member") return (await orUnknown(listFiles(join(file, "snap", "db")))) ?? [];
  if (entry.isDirectory())
    return deeper > 0 && !isIgnoredFolder(entry.name) ? listFolder(file, deeper - 1) : [];
  // A link to the newest backup is common, and may dangle after rotation.
  const info = await stat(file).catch(onCode(["ENOENT", "ENOTDIR", "ELOOP"], null));
  // A linked folder is read one level deep, since it may lead back up.
  if (info?.isDirectory() === true)
    return deeper > 0 && !isIgnoredFolder(entry.name) ? listFolder(file, 0) : [];
  return info?.isFile() === true ? [{ file, sizeBytes: info.size, takenAt: info.mtime }] : [];
}

function listingError(from: string, error: unknown): FiredrillError {
  const code = error instanceof Error && "code" in error ? error.code : null;
  const missing = code === "ENOENT" || code === "ENOTDIR";
  if (missing)
    return createError(
      "SNAPSHOT_INVALID",
      say`there is no file or folder "${from}"`,
      say`check the path, and whether the backup was rotated away`,
      error,
    );
  return createError(
    "BACKUP_UNREACHABLE",
    say`"${from}" cannot be read: ${errorText(error)}`,
    say`run Firedrill as a user with permission to read that path`,
    error,
  );
}
