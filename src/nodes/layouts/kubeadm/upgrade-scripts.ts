// POSIX scripts for upgrades. A copy is a tree of the files that `kubeadm upgrade` changes, under
// their original paths, and is renamed into place once complete. A `begun` file in it marks a
// started upgrade. $2, where used, is a root prefix, empty on a real node.

import { readScript } from "../../../system/read-script.ts";
import { HELD, MANIFESTS } from "./paths.ts";

/**
 * Absolute paths to copy if they exist: kubeadm's files, the kubelet's settings, and the programs
 * on the node's PATH.
 */
const LIST = readScript(import.meta.url, "scripts/upgrade-files.sh", { MANIFESTS });

/** $1 the copy. */
export const UPGRADE_COPY_ASIDE: string = readScript(
  import.meta.url,
  "scripts/upgrade-copy-aside.sh",
  { LIST },
);

/** Prints whether the copy exists and whether its upgrade has begun. $1 the copy. */
export const UPGRADE_STATE = `
if [ -e "$1/begun" ] && [ -e "$1/restored" ]; then echo restored
elif [ -e "$1/begun" ]; then echo begun; elif [ -d "$1" ]; then echo copied; else echo none; fi
`;

/** $1 the copy. */
export const UPGRADE_MARK_RESTORED = 'sync && : > "$1/restored" && sync';

const STAMPS = readScript(import.meta.url, "scripts/upgrade-stamps.sh", { LIST });

/** $1 the copy. Fails when there is none. */
export const UPGRADE_BEGIN: string = readScript(import.meta.url, "scripts/upgrade-begin.sh", {
  STAMPS,
});

/** $1 the copy of an upgrade that has begun. Prints "changed" or "unchanged". */
export const UPGRADE_CHANGED: string = readScript(import.meta.url, "scripts/upgrade-changed.sh", {
  STAMPS,
});

/** Replaces kubeadm, kubelet and kubectl on the node's PATH with those in $1. */
export const UPGRADE_INSTALL: string = readScript(import.meta.url, "scripts/upgrade-install.sh");

/** Prints the programs missing from folder $1, or the version of its kubeadm. */
export const UPGRADE_BINARIES: string = readScript(import.meta.url, "scripts/upgrade-binaries.sh");

/**
 * Kills a kubeadm that outlived its runner and would write manifests during the restore. It is
 * identified by its environment.
 */
export const UPGRADE_END_KUBEADM: string = readScript(
  import.meta.url,
  "scripts/upgrade-end-kubeadm.sh",
);

/**
 * Restores the files that differ from copy $1. A held manifest is restored to the held folder, so
 * that the kubelet doesn't start it yet. Temporary files are hidden, because the kubelet runs any
 * other file in its manifests folder.
 */
export const UPGRADE_RESTORE: string = readScript(import.meta.url, "scripts/upgrade-restore.sh", {
  MANIFESTS,
  HELD,
});

/** $1 the copy; it holds keys. */
export const UPGRADE_DISCARD: string = readScript(import.meta.url, "scripts/upgrade-discard.sh");
