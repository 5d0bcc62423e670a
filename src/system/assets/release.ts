// Picks the pinned download of a program for a machine.
import {
  DOWNLOADS,
  type Download,
  minorVersion,
  type Platform,
  SUPPORTED,
} from "../../core/versions.ts";

/** A release file and its folder in the cache. */
export interface Release {
  readonly what: Download["program"];
  readonly version: string;
  /** Relative to the project's server, or to a mirror. */
  readonly path: string;
  readonly algorithm: "sha256" | "sha512";
  readonly digest: string;
  /** For etcd, also the folder inside the archive. */
  readonly folderName: string;
}

interface Publisher {
  readonly upstream: string;
  /** The variable that replaces `upstream`. */
  readonly mirror: string;
  readonly algorithm: Release["algorithm"];
  readonly file: (version: string, platform: Platform) => string;
}

export const PUBLISHERS: Readonly<Record<Release["what"], Publisher>> = {
  etcd: {
    upstream: "https://github.com/etcd-io/etcd/releases/download",
    mirror: "FIREDRILL_ETCD_MIRROR",
    algorithm: "sha256",
    file: (version, platform) => `etcd-v${version}-${platform}.tar.gz`,
  },
  Kubernetes: {
    upstream: "https://dl.k8s.io",
    mirror: "FIREDRILL_KUBERNETES_MIRROR",
    algorithm: "sha512",
    file: (_version, platform) => `kubernetes-server-${platform}.tar.gz`,
  },
  kwok: {
    upstream: "https://github.com/kubernetes-sigs/kwok/releases/download",
    mirror: "FIREDRILL_KWOK_MIRROR",
    algorithm: "sha256",
    file: (_version, platform) => `kwok-${platform}`,
  },
};

/** Takes Node's names for the system and the processor. Null where no download is pinned. */
export function releaseFor(
  what: Release["what"],
  system: string,
  arch: string,
  minor: string = SUPPORTED[what].usual,
): Release | null {
  const platform = `${system}-${arch === "x64" ? "amd64" : arch}` as Platform;
  const download = DOWNLOADS.find(
    ({ program, version }) => program === what && minorVersion(version) === minor,
  );
  const digest = download?.digests[platform];
  if (download === undefined || digest === undefined) return null;
  const { version } = download;
  const { algorithm, file } = PUBLISHERS[what];
  return {
    what,
    version,
    path: `v${version}/${file(version, platform)}`,
    algorithm,
    digest,
    folderName: `${what.toLowerCase()}-v${version}-${platform}`,
  };
}
