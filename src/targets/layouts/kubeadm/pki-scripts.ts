// Copying kubeadm's certificates aside and bringing them back, in POSIX shell. Unfinished work has a name that begins with a dot beside the copy;
// the copy takes its own name by one rename, when it is whole and synced. Every step says itself whether it failed: `set -e` counts for nothing
// in a function whose result somebody asks for.

import { PKI_ASIDES } from "../own-paths.ts";
import { KUBERNETES } from "./paths.ts";

const COPY = `
copy_pki() {
  part=$(dirname "$2")/.part-$(basename "$2")
  if [ -d "$2" ]; then echo "already aside"; return 0; fi
  mkdir -p "$(dirname "$2")" && chmod 700 "$(dirname "$2")" && rm -rf "$part" && mkdir -m 700 "$part" "$part/pki" || return 1
  cp -a "$1/pki/." "$part/pki/" || return 1
  for f in "$1"/*.conf; do
    if [ -f "$f" ]; then cp -a "$f" "$part/" || return 1; fi
  done
  sync
  mv "$part" "$2" || return 1
  sync
  echo "copied $(find "$2" -type f | wc -l) files"
}
`;

const DISCARD = `
discard_pki() {
  if [ -d "$2" ]; then did=removed; else did="nothing: nothing was aside"; fi
  rm -rf "$2" "$(dirname "$2")/.part-$(basename "$2")" "$(dirname "$2")/.gone-$(basename "$2")" "$(dirname "$2")/.renewal" || return 1
  echo "$did"
}
`;

/**
 * A kubeadm that asks an API which refuses it takes minutes, and outlives whoever called it: it would write over what is brought back. Ends the one that
 * PKI_RENEW has noted beside the copies, and no other.
 */
const END_RENEWAL = `
end_renewal() {
  read -r pid < "$1" || return 0
  renews() { tr '\\0' ' ' < "/proc/$pid/cmdline" | grep -q 'kubeadm certs renew'; }
  if renews; then kill -KILL "$pid"; fi
  while renews; do sleep 0.1; done
  rm -f "$1"
}
`;

/** Each file whose bytes, mode or owner differ comes back by a rename in its own folder: no reader ever sees half a file. */
const RESTORE = `${END_RENEWAL}
same_pki() {
  [ -f "$2" ] && [ ! -L "$2" ] && cmp -s "$1" "$2" && [ "$(stat -c '%a %u %g' "$1")" = "$(stat -c '%a %u %g' "$2")" ]
}
restore_pki() {
  gone=$(dirname "$2")/.gone-$(basename "$2")
  rm -rf "$gone" "$(dirname "$2")/.part-$(basename "$2")" || return 1
  if [ ! -d "$2" ]; then echo "nothing: nothing was aside"; return 0; fi
  end_renewal "$(dirname "$2")/.renewal" 2> /dev/null
  changed=0
  find "$2" -type f > "$2/.list" || return 1
  while IFS= read -r from; do
    f=\${from#"$2/"}
    if [ "$f" = .list ] || same_pki "$from" "$1/$f"; then continue; fi
    mkdir -p "$(dirname "$1/$f")" && cp -a "$from" "$1/$f.firedrill" && mv -f "$1/$f.firedrill" "$1/$f" || return 1
    changed=$((changed + 1))
  done < "$2/.list"
  sync
  mv "$2" "$gone" && rm -rf "$gone" || return 1
  echo "put back $changed files"
}
`;

/**
 * For whoever undoes on the node itself: `bring_back_pki TAG` puts the certificates back that a step of this tag copied aside, and removes the
 * copy. Done again after an interruption it goes on where it was; without a copy it does nothing.
 */
export const PKI_FUNCTIONS: string = `${RESTORE}
bring_back_pki() { restore_pki ${KUBERNETES} "${PKI_ASIDES}/$1"; }
`;

/** $1 is /etc/kubernetes, $2 the copy. An earlier copy of the same tag stays: it is the older one. */
export const PKI_COPY_ASIDE: string = `umask 077\n${COPY}\ncopy_pki "$1" "$2"\n`;
/** The same arguments. */
export const PKI_BRING_BACK: string = `umask 077\n${RESTORE}\nrestore_pki "$1" "$2"\n`;
/** The same arguments; the copy holds keys. */
export const PKI_DISCARD: string = `${DISCARD}\ndiscard_pki "$1" "$2"\n`;
/** $1 notes the process, for whoever brings the old certificates back meanwhile; what follows is the program. */
export const PKI_RENEW = 'mkdir -p -m 700 "$(dirname "$1")" && echo "$$" > "$1" || exit 1; shift; exec "$@"';

/**
 * Prints "== NAME FILE" and the certificates of each. $1 the pki folder, $2 the folder of kubeconfigs, $3 the kubelet's folder. The names are
 * those of `kubeadm certs check-expiration`. What a file holds besides certificates (the kubelet's holds its key) is cut away here, on the node.
 */
export const READ_CERTIFICATES = `
only() { sed -n '/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p'; }
show() { [ -r "$2" ] && echo "== $1 $2" && only < "$2"; }
for f in "$1"/*.crt; do show "$(basename "$f" .crt)" "$f"; done
for f in "$1"/etcd/*.crt; do show "etcd-$(basename "$f" .crt)" "$f"; done
for f in "$2"/*.conf; do
  [ -r "$f" ] || continue
  data=$(sed -n 's/^ *client-certificate-data: *//p' "$f" | head -n 1)
  [ -n "$data" ] && echo "== $(basename "$f") $f" && echo "$data" | base64 -d | only
done
show kubelet-client "$3/pki/kubelet-client-current.pem"
if [ -r "$3/pki/kubelet-server-current.pem" ]; then show kubelet-server "$3/pki/kubelet-server-current.pem"
else show kubelet-server "$3/pki/kubelet.crt"; fi
exit 0
`;
