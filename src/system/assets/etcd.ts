// Finds etcd: local binaries first, then a release with a pinned digest, then the distribution's
// package. Every report records the source and its limits, so the version never changes silently.

import { arch } from "node:os";
import { join } from "node:path";
import { createError } from "../../core/errors.ts";
import { SUPPORTED } from "../../core/versions.ts";
import { joinWith } from "../../text/layout.ts";
import { type Message, say } from "../../text/say.ts";
import { fetchFromApt } from "./etcd-apt.ts";
import { type EtcdTools, findProgram, probeTools } from "./etcd-probe.ts";
import type { FindOptions } from "./find-options.ts";
import {
  cachePlace,
  isOffline,
  localPlaces,
  type Place,
  pathDirs,
  search,
  upstreamPlace,
} from "./search.ts";

const IS_MAC = process.platform === "darwin";

/**
 * Looks for etcd in this order: FIREDRILL_ASSETS, PATH, the cache, the upstream release, the
 * distribution's packages. FIREDRILL_OFFLINE=1 skips the last two. `minor`, such as "3.7", accepts
 * only that release. Throws TOOL_MISSING listing every attempt, or DOWNLOAD_FAILED on a digest
 * mismatch.
 */
export async function findEtcd(
  options: FindOptions,
  signal: AbortSignal,
  minor?: string,
): Promise<EtcdTools> {
  const wanted = { what: "etcd", minor, probe: probeTools } as const;
  const debian = join(options.cacheDir, `etcd-debian-${arch()}`);
  const places = [
    ...localPlaces(wanted, options),
    // Check this before the network, so that runs reuse the same binaries and air-gapped sites don't
    // wait for a timeout every time.
    cachePlace(join(debian, "usr", "bin"), "distribution package in the cache"),
    upstreamPlace(wanted, options),
    // A distribution has only one release, and rarely the one that is asked for.
    ...(minor === undefined && !IS_MAC ? [distributionPlace(debian, options)] : []),
  ];
  const result = await search(wanted, places, options, signal);
  if ("found" in result) return result.found;
  throw createError(
    "TOOL_MISSING",
    minor === undefined
      ? say`etcd is not on this machine and could not be fetched`
      : say`${`etcd ${minor}`} is not on this machine and could not be fetched`,
    joinWith([...installAdvice(minor), ...result.tried.map((place) => `- ${place}`)], "\n  "),
  );
}

function installAdvice(minor: string | undefined): readonly Message[] {
  const unpack = say`unpack a release of etcd ${minor ?? SUPPORTED.etcd.usual} (https://github.com/etcd-io/etcd/releases) and set FIREDRILL_ASSETS to its folder; if you are behind a proxy, set HTTPS_PROXY`;
  if (minor !== undefined) return [unpack];
  if (IS_MAC) return [say`install it with: ${"brew install etcd"}`];
  return [
    unpack,
    say`the older etcd of Debian and Ubuntu also runs the drills: sudo apt-get install etcd-server etcd-client`,
  ];
}

/**
 * The program that checks and restores snapshots: etcdutl where there is one, else etcdctl (up to
 * 3.5).
 */
export function snapshotTool(tools: EtcdTools): string {
  if (tools.etcdutl !== null) return tools.etcdutl;
  const [major = 0, minor = 0] = tools.version.split(".").map(Number);
  if (major > 3 || (major === 3 && minor >= 6)) {
    throw createError(
      "TOOL_MISSING",
      say`etcd ${tools.version} needs etcdutl to check or restore a snapshot, but etcdutl was not found`,
      say`put etcdutl from the same etcd release in the same folder as ${tools.etcd}`,
    );
  }
  return tools.etcdctl;
}

function distributionPlace(folder: string, options: FindOptions): Place {
  return {
    name: "the distribution's packages",
    from: "distribution package",
    dirs: async (signal) => {
      if (isOffline(options)) return { why: "were not asked for: FIREDRILL_OFFLINE is 1" };
      if (!options.isRoot) return { why: "were not asked for: not running as root" };
      const aptGet = await findProgram(pathDirs(options), "apt-get");
      if (aptGet === null) return { why: "were not asked for: there is no apt-get" };
      await fetchFromApt({ aptGet, folder, onProgress: options.onProgress }, signal);
      return [join(folder, "usr", "bin")];
    },
  };
}
