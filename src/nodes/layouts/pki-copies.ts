// Copies of a node's certificates, in POSIX shell. Unfinished work has a name that begins with a dot beside the copy, which takes its own name by one
// rename when it is whole and synced. Every step reports its own failure: `set -e` has no effect in a function whose result is tested.

import { readScript } from "../../system/read-script.ts";

/** `copy_pki FOLDER COPY`. The layout defines `copy_pki_files FOLDER PART`. An earlier copy of the same name stays: it is the older one. */
export const COPY_PKI: string = readScript(import.meta.url, "copy-pki.sh");

export const DISCARD_PKI: string = readScript(import.meta.url, "discard-pki.sh");

/**
 * A kubeadm that asks an API which refuses it takes minutes, and outlives whoever called it: it would write over what is brought back. Ends the one that
 * PKI_RENEW has noted beside the copies, and no other.
 */
const END_RENEWAL = readScript(import.meta.url, "end-renewal.sh");

/** Each file whose bytes, mode or owner differ comes back by a rename in its own folder: no reader ever sees half a file. */
export const RESTORE_PKI: string = `${END_RENEWAL}${readScript(import.meta.url, "restore-pki.sh")}`;
