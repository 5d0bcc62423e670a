// Reads backups from a PersistentVolumeClaim through a reader pod, and verifies the copy against
// the original.

import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { join, posix } from "node:path";
import { buffer } from "node:stream/consumers";
import { openKube } from "../../clients/kube/client.ts";
import { PodCommandError } from "../../clients/kube/pod-exec.ts";
import {
  type VolumeAccess,
  type VolumePlace,
  volumePlace,
} from "../../core/backup/volume-access.ts";
import { createError, FiredrillError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { requireSpace } from "../../system/free-space.ts";
import { readScript } from "../../system/read-script.ts";
import { say } from "../../text/say.ts";
import type { Env } from "../../util/files/user-folders.ts";
import { isIgnoredFolder, MAX_DEPTH } from "./candidates.ts";
import type { Peek } from "./content.ts";
import { keepOneCopy } from "./copies.ts";
import { download } from "./download.ts";
import type { FoundBackup } from "./found.ts";
import { type Choice, chooseBackup, type Search } from "./newest.ts";
import { unrecognizedPlaceError } from "./other-kinds.ts";
import { inspectClaim, sourceCluster } from "./volume-claim.ts";
import { MOUNT, NOBODY, openReader } from "./volume-pod.ts";

export interface VolumeOptions {
  readonly access: VolumeAccess;
  readonly env: Env;
  /** Run label for the pod. */
  readonly run: string;
  /** Destination for the backup. */
  readonly folder: string;
  /** See ReaderOptions. */
  readonly note: string;
  /** See Search. */
  readonly opensAnything?: boolean;
}

interface Entry extends FoundBackup {
  readonly isFolder: boolean;
  readonly isReadable: boolean;
  readonly owner: number;
}

/** Small images have all tools in the busybox binary, without links for them. */
const TOOLS = `for tool in find head sha256sum stat tail; do command -v $tool >/dev/null || eval "$tool() { busybox $tool \\"\\$@\\"; }"; done\n`;
/** Prints one line per entry: folder or file, readable or not, owner, bytes, mtime, path. */
const LIST = `${TOOLS}${readScript(import.meta.url, "list-volume.sh").trim()}`;
const READ = `${TOOLS}if [ "$2" = 0 ]; then cat "$1"; else tail -c "+$(($2 + 1))" "$1"; fi`;
const PEEK = `${TOOLS}head -c "$2" "$1"`;
const DIGEST = `${TOOLS}sha256sum "$1"`;

/**
 * Fetches the snapshot that `from` resolves to. Throws SNAPSHOT_INVALID if there is none,
 * BACKUP_UNREACHABLE if it can't be read.
 */
export async function fetchFromVolume(
  from: string,
  options: VolumeOptions,
  signal: AbortSignal,
): Promise<{ readonly choice: Choice; readonly file: string }> {
  const place = requireVolumePlace(from);
  const { access, env, run, folder, note, opensAnything = false } = options;
  const cluster = await sourceCluster(env, access.context);
  using kube = openKube({ ...cluster, servers: [] });
  const inspected = await inspectClaim(kube, place, access, signal);
  const tried = new Set<number>();
  for (let user = access.asRoot ? 0 : NOBODY; ;) {
    tried.add(user);
    await using pod = await openReader(
      kube,
      { ...place, ...inspected, cluster, run, user, note },
      signal,
    );
    const reader: Reader = async (script, args, inner) =>
      kube.exec(
        { namespace: place.namespace, pod: pod.name, argv: ["sh", "-c", script, "sh", ...args] },
        inner,
      );
    const copies = keepOneCopy(
      join(folder, "volume"),
      (entry, into) => fetchEntry(reader, entry, into, signal),
      signal,
    );
    const choice = await findNewest(
      reader,
      place,
      { from, readTime: copies.readTime, opensAnything },
      signal,
    );
    const found = "chosen" in choice ? choice.chosen.backup : choice;
    if ("chosen" in choice && found.isReadable) return { choice, file: await copies.fetch(found) };
    // Retry as the file's owner. Only root requires explicit consent.
    if (tried.has(found.owner) || (found.owner === 0 && !access.asRoot))
      throw unreadableError(found);
    user = found.owner;
  }
}

/**
 * One sentence on whether the claim can be mounted, and with which image. Throws like
 * `inspectClaim`; changes nothing.
 */
export async function findClaim(
  place: VolumePlace,
  access: VolumeAccess,
  env: Env,
  signal: AbortSignal,
): Promise<string> {
  const cluster = await sourceCluster(env, access.context);
  using kube = openKube({ ...cluster, servers: [] });
  const { node, image } = await inspectClaim(kube, place, access, signal);
  return `it has a volume${node === null ? "" : `, in use on ${node}`}; ${image} reads it`;
}

type Reader = (
  script: string,
  args: readonly string[],
  signal: AbortSignal,
) => ReturnType<KubeClient["exec"]>;

function requireVolumePlace(from: string): VolumePlace {
  const place = volumePlace(from);
  if (place !== null) return place;
  throw createError(
    "USAGE",
    say`"${from}" is not the address of a volume claim`,
    say`write it as pvc://NAMESPACE/CLAIM/PATH`,
  );
}

const volumeAddress = ({ namespace, claim }: VolumePlace, path: string): string =>
  `pvc://${namespace}/${claim}${path}`;
const mountedPath = ({ file }: FoundBackup): string => file.replace(/^pvc:\/\/[^/]+\/[^/]+/, MOUNT);

/** The newest backup, or the unreadable folder that prevents finding it. */
async function findNewest(
  reader: Reader,
  place: VolumePlace,
  { from, ...search }: Pick<Search<Entry>, "from" | "readTime" | "opensAnything">,
  signal: AbortSignal,
): Promise<Choice<Entry> | Entry> {
  const path = posix.join("/", place.path).replace(/\/$/, "");
  const listed = await runScript(reader, LIST, [`${MOUNT}${path}`, `${MAX_DEPTH + 1}`], signal);
  const entries = listed.split("\n").flatMap((line) => parseEntry(line, place, path));
  const files = entries.filter(({ isFolder }) => !isFolder);
  const closed = entries.find(({ isFolder, isReadable }) => isFolder && !isReadable);
  const peek =
    (entry: FoundBackup): Peek =>
    async (sizeBytes) =>
      buffer(await reader(PEEK, [mountedPath(entry), `${sizeBytes}`], signal));
  const newest =
    closed ??
    (await chooseBackup(
      files,
      { ...search, from: volumeAddress(place, path), kind: "etcd", peek },
      signal,
    ));
  if (newest !== undefined) return newest;
  throw unrecognizedPlaceError(from, files, "etcd");
}

function parseEntry(line: string, place: VolumePlace, below: string): readonly Entry[] {
  const [, kind, may, owner, size, seconds, file = ""] =
    /^([df]) ([r-]) (\d+) (\d+) (\d+) (.+)$/.exec(line) ?? [];
  const path = file.slice(MOUNT.length);
  if (kind === undefined || path.slice(below.length).split("/").slice(0, -1).some(isIgnoredFolder))
    return [];
  const isFolder = kind === "d";
  if (isFolder && path !== below && isIgnoredFolder(posix.basename(path))) return [];
  return [
    {
      file: volumeAddress(place, path),
      sizeBytes: Number(size),
      takenAt: new Date(Number(seconds) * 1000),
      isFolder,
      isReadable: may === "r",
      owner: Number(owner),
    },
  ];
}

async function fetchEntry(
  reader: Reader,
  found: FoundBackup,
  folder: string,
  signal: AbortSignal,
): Promise<string> {
  await requireSpace(folder, 2 * found.sizeBytes);
  const file = join(folder, "fetched");
  const path = mountedPath(found);
  const advice = say`check the health of Firedrill's volume reader pod and of its node, then try again`;
  const read = async (fromByte: number, inner: AbortSignal) =>
    reader(READ, [path, `${fromByte}`], inner);
  await download({ name: found.file, sizeBytes: found.sizeBytes, read, advice }, file, signal);
  const [there] = (await runScript(reader, DIGEST, [path], signal)).split(" ");
  if (there === (await hashFile(file, signal))) return file;
  throw createError(
    "BACKUP_UNREACHABLE",
    say`"${found.file}" changed while it was read`,
    say`try again when the backup job has finished`,
  );
}

async function hashFile(file: string, signal: AbortSignal): Promise<string> {
  const hash = createHash("sha256");
  for await (const piece of createReadStream(file, { highWaterMark: 1 << 20, signal }))
    hash.update(piece as Buffer);
  return hash.digest("hex");
}

async function runScript(
  reader: Reader,
  script: string,
  args: readonly string[],
  signal: AbortSignal,
): Promise<string> {
  try {
    return (await buffer(await reader(script, args, signal))).toString("utf8");
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof PodCommandError)) throw error;
    throw createError(
      "BACKUP_UNREACHABLE",
      say`a command failed in the pod that Firedrill started to read the volume claim: ${error.message}`,
      say`specify an image that includes the BusyBox tools: --image IMAGE`,
      error,
    );
  }
}

function unreadableError({ file, owner }: Entry): FiredrillError {
  if (owner === 0)
    return createError(
      "BACKUP_UNREACHABLE",
      say`only root may read "${file}"`,
      say`read it as root: --as-root`,
    );
  return createError(
    "BACKUP_UNREACHABLE",
    say`only user ${`${owner}`} may read "${file}"`,
    say`make the file readable by other users`,
  );
}
