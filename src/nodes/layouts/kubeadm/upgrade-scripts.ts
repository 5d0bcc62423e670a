// The scripts of an upgrade, in POSIX shell. A copy is a tree of what `kubeadm upgrade` changes on a node, under the paths it has there; it takes its
// name by one rename, when it is whole. A file `begun` in it says that the upgrade was begun. $2, where there is one, is what stands before "/": nothing
// on a node.
import { HELD, MANIFESTS } from "./paths.ts";

/** What there is of these is copied, by absolute path: kubeadm's files, the kubelet's settings, and the programs wherever the node finds them. */
const LIST = `
things() {
  for f in /etc/kubernetes/pki ${MANIFESTS} $(cd "$1/etc/kubernetes" && ls -d *.conf | sed 's|^|/etc/kubernetes/|') \\
    /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/instance-config.yaml \\
    "$(command -v kubeadm)" "$(command -v kubelet)" "$(command -v kubectl)"; do
    if [ -n "$f" ] && [ -e "$1$f" ]; then echo "\${f#/}"; fi
  done
}
`;

/** $1 the copy. */
export const UPGRADE_COPY_ASIDE: string = `umask 077
${LIST}
part=$(dirname "$1")/.part-$(basename "$1")
if [ -d "$1" ]; then echo "already aside"; exit 0; fi
mkdir -p "$(dirname "$1")" && chmod 700 "$(dirname "$1")" && rm -rf "$part" && mkdir -m 700 "$part" "$part/tree" || exit 1
list=$(things "$2")
cd "$2/" || exit 1
# Two programs instead of one pipe: what the first says when the disk is full must not get lost.
echo "$list" | tar -cpf "$part/tar" -T - && tar -C "$part/tree" -xpf "$part/tar" && rm -f "$part/tar" || exit 1
sync
mv "$part" "$1" || exit 1
sync
echo "copied $(find "$1/tree" ! -type d | wc -l) files"
`;

/** Says whether there is a copy and whether its upgrade was begun. $1 the copy. */
export const UPGRADE_STATE = `
if [ -e "$1/begun" ]; then echo begun; elif [ -d "$1" ]; then echo copied; else echo none; fi
`;

/** $1 the copy. Fails when there is none. */
export const UPGRADE_BEGIN = `
[ -d "$1/tree" ] || { echo "there is no copy $1" >&2; exit 1; }
: > "$1/begun" && sync
`;

/** Puts $1/kubeadm, kubelet and kubectl in the place of those that the node finds by name. */
export const UPGRADE_INSTALL = `
for name in kubeadm kubelet kubectl; do
  at=$(command -v $name) || continue
  cp -L "$1/$name" "$at.firedrill" && chmod 755 "$at.firedrill" && mv -f "$at.firedrill" "$at" || exit 1
done
sync
`;

/** Which of the programs a folder lacks, and which version its kubeadm is of. $1 the folder. */
export const UPGRADE_BINARIES = `
for name in kubeadm kubelet kubectl; do [ -x "$1/$name" ] || { echo "$1 on the node has no $name" >&2; exit 1; }; done
"$1/kubeadm" version -o short
`;

/**
 * Ends a kubeadm that one of our upgrades left behind: its runner is gone, it is not, and it would write manifests while they are put back. It is
 * known by its environment.
 */
export const UPGRADE_END_KUBEADM = `
ours() { for p in /proc/[0-9]*; do
  read -r comm < "$p/comm" && [ "$comm" = kubeadm ] && grep -qzx FIREDRILL_UPGRADE=1 "$p/environ" && echo "\${p#/proc/}"
done 2>/dev/null; }
for signal in TERM TERM TERM KILL KILL; do
  pids=$(ours)
  [ -z "$pids" ] && exit 0
  kill -s $signal $pids 2>/dev/null
  sleep 1
done
[ -z "$(ours)" ]
`;

/**
 * Puts a copy's files back where they differ. $1 the copy. A manifest that a drill holds is put back where it is held: the kubelet must not start it
 * yet. Hidden names on the way: the kubelet runs whatever else lies in its folder of manifests.
 */
export const UPGRADE_RESTORE = `umask 077
cd "$1/tree" || exit 1
same() {
  if [ -L "$1" ]; then [ "$(readlink "$1")" = "$(readlink "$2" 2>/dev/null)" ]
  else [ -f "$2" ] && [ ! -L "$2" ] && cmp -s "$1" "$2" && [ "$(stat -c '%a %u %g' "$1")" = "$(stat -c '%a %u %g' "$2")" ]; fi
}
find . ! -type d > ../list || exit 1
changed=0
while IFS= read -r from; do
  to=$2/\${from#./}
  case $to in "$2${MANIFESTS}"/*) if [ -e "$2${HELD}/\${to##*/}" ]; then to=$2${HELD}/\${to##*/}; fi ;; esac
  if same "$from" "$to"; then continue; fi
  mkdir -p "\${to%/*}" && cp -a "$from" "\${to%/*}/.firedrill-\${to##*/}" && mv -f "\${to%/*}/.firedrill-\${to##*/}" "$to" || exit 1
  changed=$((changed + 1))
done < ../list
sync
echo "put back $changed files"
`;

/** $1 the copy; it holds keys. */
export const UPGRADE_DISCARD = `
if [ -d "$1" ]; then did=removed; else did="nothing: nothing was aside"; fi
rm -rf "$1/begun" || exit 1
rm -rf "$1" "$(dirname "$1")/.part-$(basename "$1")" || exit 1
echo "$did"
`;
