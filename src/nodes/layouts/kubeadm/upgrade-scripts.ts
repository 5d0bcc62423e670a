// The scripts of an upgrade, in POSIX shell. A copy is a tree of what `kubeadm upgrade` changes on a node, under the paths it has there; it takes its
// name by one rename, when it is whole. A file `begun` in it says that the upgrade was begun. $2, where there is one, is what stands before "/": nothing
// on a node.

import { readScript } from "../../../system/read-script.ts";
import { HELD, MANIFESTS } from "./paths.ts";

/** What there is of these is copied, by absolute path: kubeadm's files, the kubelet's settings, and the programs wherever the node finds them. */
const LIST = readScript(import.meta.url, "scripts/upgrade-files.sh", { MANIFESTS });

/** $1 the copy. */
export const UPGRADE_COPY_ASIDE: string = readScript(import.meta.url, "scripts/upgrade-copy-aside.sh", { LIST });

/** Says whether there is a copy and whether its upgrade was begun. $1 the copy. */
export const UPGRADE_STATE = `
if [ -e "$1/begun" ]; then echo begun; elif [ -d "$1" ]; then echo copied; else echo none; fi
`;

/** $1 the copy. Fails when there is none. */
export const UPGRADE_BEGIN: string = readScript(import.meta.url, "scripts/upgrade-begin.sh");

/** Puts $1/kubeadm, kubelet and kubectl in the place of those that the node finds by name. */
export const UPGRADE_INSTALL: string = readScript(import.meta.url, "scripts/upgrade-install.sh");

/** Which of the programs a folder lacks, and which version its kubeadm is of. $1 the folder. */
export const UPGRADE_BINARIES: string = readScript(import.meta.url, "scripts/upgrade-binaries.sh");

/**
 * Ends a kubeadm that one of our upgrades left behind: its runner is gone, it is not, and it would write manifests while they are put back. It is
 * known by its environment.
 */
export const UPGRADE_END_KUBEADM: string = readScript(import.meta.url, "scripts/upgrade-end-kubeadm.sh");

/**
 * Puts a copy's files back where they differ. $1 the copy. A manifest that a drill holds is put back where it is held: the kubelet must not start it
 * yet. Hidden names on the way: the kubelet runs whatever else lies in its folder of manifests.
 */
export const UPGRADE_RESTORE: string = readScript(import.meta.url, "scripts/upgrade-restore.sh", { MANIFESTS, HELD });

/** $1 the copy; it holds keys. */
export const UPGRADE_DISCARD: string = readScript(import.meta.url, "scripts/upgrade-discard.sh");
