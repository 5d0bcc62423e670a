// kubeadm's certificates on a node: reading them, and copying them aside and back.

import { readScript } from "../../../system/read-script.ts";
import { PKI_ASIDES } from "../own-paths.ts";
import { COPY_PKI, DISCARD_PKI, RESTORE_PKI } from "../pki-copies.ts";
import { KUBERNETES } from "./paths.ts";

const COPY = `${COPY_PKI}${readScript(import.meta.url, "scripts/copy-pki-files.sh")}`;

/**
 * For whoever undoes on the node itself: `bring_back_pki TAG` puts the certificates back that a step of this tag copied aside, and removes the
 * copy. Done again after an interruption it goes on where it was; without a copy it does nothing.
 */
export const PKI_FUNCTIONS: string = `${RESTORE_PKI}
bring_back_pki() { restore_pki ${KUBERNETES} "${PKI_ASIDES}/$1"; }
`;

/** $1 is /etc/kubernetes, $2 the copy. */
export const PKI_COPY_ASIDE: string = `umask 077\n${COPY}\ncopy_pki "$1" "$2"\n`;
/** The same arguments. */
export const PKI_BRING_BACK: string = `umask 077\n${RESTORE_PKI}\nrestore_pki "$1" "$2"\n`;
/** The same arguments; the copy holds keys. */
export const PKI_DISCARD: string = `${DISCARD_PKI}\ndiscard_pki "$1" "$2"\n`;
/** $1 notes the process, for whoever brings the old certificates back meanwhile; what follows is the program. */
export const PKI_RENEW = 'mkdir -p -m 700 "$(dirname "$1")" && echo "$$" > "$1" || exit 1; shift; exec "$@"';

/**
 * Prints "== NAME FILE" and the certificates of each. $1 the pki folder, $2 the folder of kubeconfigs, $3 the kubelet's folder. The names are
 * those of `kubeadm certs check-expiration`. What a file holds besides certificates (the kubelet's holds its key) is cut away here, on the node.
 */
export const READ_CERTIFICATES: string = readScript(import.meta.url, "scripts/read-certificates.sh");
