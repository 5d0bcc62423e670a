// Downloads a pinned release into the cache, and keeps only the programs that Firedrill starts.
import { chmod, mkdir, rename } from "node:fs/promises";
import { join } from "node:path";
import type { Text } from "../../text/say.ts";
import { runTool } from "../exec.ts";
import { fetchPinned, type Unpack } from "./fetch.ts";
import type { Release } from "./release.ts";

/** Kubernetes' archive is some 400 MB: at 1 MB/s it takes seven minutes. */
const LIMITS = { maxBytes: 1024 ** 3, overallMs: 20 * 60_000, stallMs: 30_000 };
const UNPACK_MS = 180_000;
const ETCD_PROGRAMS = ["etcd", "etcdctl", "etcdutl"];
/** The rest of the archive (container images, kubelet, kubeadm) would take a gigabyte of disk. */
const KUBE_PROGRAMS = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl"];

export interface FetchOptions {
  readonly release: Release;
  /** The URL prefix before the release's path. */
  readonly base: string;
  readonly cacheDir: string;
  readonly onProgress: (what: Text) => void;
}

/** Returns the folder with the verified programs. Fails like `fetchPinned`. */
export async function fetchRelease(
  { release, base, cacheDir, onProgress }: FetchOptions,
  signal: AbortSignal,
): Promise<string> {
  const { folderName, ...file } = release;
  const unpack = {
    etcd: extractPrograms(folderName, ETCD_PROGRAMS),
    Kubernetes: extractPrograms("kubernetes/server/bin", KUBE_PROGRAMS),
    kwok: placeKwok,
  }[release.what];
  const folder = join(cacheDir, folderName);
  return fetchPinned({ ...file, ...LIMITS, base, folder, onProgress }, unpack, signal);
}

function extractPrograms(folder: string, programs: readonly string[]): Unpack {
  return async (archive, work, signal) => {
    const wanted = programs.map((program) => `${folder}/${program}`);
    await runTool(
      "tar",
      ["-xzf", archive, "-C", work, "--no-same-owner", ...wanted],
      { timeoutMs: UNPACK_MS },
      signal,
    );
    for (const program of wanted) await chmod(join(work, program), 0o755);
    return join(work, folder);
  };
}

async function placeKwok(file: string, work: string): Promise<string> {
  const folder = join(work, "bin");
  await mkdir(folder);
  await rename(file, join(folder, "kwok"));
  await chmod(join(folder, "kwok"), 0o755);
  return folder;
}
