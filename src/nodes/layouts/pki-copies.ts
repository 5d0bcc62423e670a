// Copies of a node's certificates, in POSIX shell. Unfinished work has a name that begins with a dot beside the copy, which takes its own name by one
// rename when it is whole and synced. Every step reports its own failure: `set -e` has no effect in a function whose result is tested.

/** `copy_pki FOLDER COPY`. The layout defines `copy_pki_files FOLDER PART`. An earlier copy of the same name stays: it is the older one. */
export const COPY_PKI = `
copy_pki() {
  part=$(dirname "$2")/.part-$(basename "$2")
  if [ -d "$2" ]; then echo "already aside"; return 0; fi
  mkdir -p "$(dirname "$2")" && chmod 700 "$(dirname "$2")" && rm -rf "$part" && mkdir -m 700 "$part" && copy_pki_files "$1" "$part" || return 1
  sync
  mv "$part" "$2" || return 1
  sync
  echo "copied $(find "$2" -type f | wc -l) files"
}
`;

export const DISCARD_PKI = `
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
export const RESTORE_PKI: string = `${END_RENEWAL}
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
