// What is run on a node several times a second to see what is there. POSIX sh without external programs, unless there are packet filter rules of
// ours: a fork costs more than all the rest. Reads /proc, and counts as the node's own only what lives in the network of its first process, as
// static pods, services and the kubelet do: a pod may run an etcd of its own.

import { HELD, MANIFESTS, STATIC_PODS } from "../../layouts/kubeadm/paths.ts";
import { OWN } from "../../layouts/own.ts";
import { additionsOf, HELD_FILE } from "../../layouts/systemd/unit-scripts.ts";
import { CUTS_MARKER, DELAYS, NFT_TABLE } from "../own-paths.ts";

/** The kernel keeps this many characters of a process's name. */
const COMM_CHARS = 15;

const ROLES = [...STATIC_PODS.map(({ role, process }) => ({ role, process })), { role: "kubelet", process: "kubelet" }];

/**
 * Wants `fd_data`, etcd's data folder, and `fd_service`, its systemd unit, empty for a static pod. Prints a line for each thing found: `b BOOT-ID START` of process 1, `p ROLE PID START STATE`, `m ROLE` manifest in place, `h ROLE` manifest held,
 * `d FOLDER` data set aside, `k TAG` pki copied aside, `r RULE` a rule of ours, `x WHY` for what could not be read,
 * `l FROM DELAY JITTER RATE PROCESS HELD BYTES` a slow link with the state of its process.
 */
export const SCAN_SCRIPT: string = `
fd_stat() {
  line=
  { read -r line < "/proc/$1/stat"; } 2>/dev/null
  set -- \${line##*) }
  state=$1
  start=\${20}
}
boot=
{ read -r boot < /proc/sys/kernel/random/boot_id; } 2>/dev/null
fd_stat 1
echo "b \${boot:-none} $start"
for dir in /proc/[0-9]*; do
  name=
  { read -r name < "$dir/comm"; } 2>/dev/null
  case $name in
${ROLES.map(({ role, process }) => `  ${process.slice(0, COMM_CHARS)}) role=${role} ;;`).join("\n")}
  *) continue ;;
  esac
  [ "$dir/ns/net" -ef /proc/1/ns/net ] || continue
  if [ "$role" = etcd ]; then
    ours=
    if [ -n "$fd_service" ]; then
      while read -r line; do
        case $line in *"/$fd_service") ours=yes ;; esac
      done 2>/dev/null < "$dir/cgroup"
    else
      line=
      { read -r line < "$dir/cmdline"; } 2>/dev/null
      case $line in
      *--data-dir="$fd_data"--*|*--data-dir="$fd_data"|*--data-dir"$fd_data"--*|*--data-dir"$fd_data") ours=yes ;;
      esac
    fi
    [ -n "$ours" ] || continue
  fi
  fd_stat "\${dir#/proc/}"
  case $state in
  Z|X|'') ;;
  *) echo "p $role \${dir#/proc/} $start $state" ;;
  esac
done
${STATIC_PODS.map(({ role, manifest }) => `[ -e ${MANIFESTS}/${manifest} ] && echo "m ${role}"\n[ -e ${HELD}/${manifest} ] && echo "h ${role}"`).join("\n")}
if [ -n "$fd_service" ]; then
  if [ -e "${additionsOf("$fd_service")}/${HELD_FILE}" ]; then echo "h etcd"; else echo "m etcd"; fi
fi
for dir in "$fd_data"/.fd-* "$fd_data".fd-*; do [ -e "$dir" ] && echo "d $dir"; done
for dir in ${OWN}/pki/fd-*; do [ -e "$dir" ] && echo "k \${dir#${OWN}/pki/}"; done
for file in ${DELAYS}/*.set; do
  [ -e "$file" ] || continue
  name=\${file##*/}
  set=
  seen=
  { read -r set < "$file"; read -r seen < "\${file%set}seen"; } 2>/dev/null
  set -- $set
  fd_stat "\${4:-none}"
  [ "$start" = "$5" ] || state=gone
  echo "l \${name%.set} \${1:-?} \${2:-?} \${3:-?} \${state:-gone} \${seen:-- 0}"
done
if [ -e ${CUTS_MARKER} ]; then
  filter=
  { read -r filter < ${CUTS_MARKER}; } 2>/dev/null
  # Empty: just being written, by whoever is about to add a first rule.
  filter=\${filter:-iptables}
  rules=
  case $filter in
  iptables|iptables-legacy|iptables-nft)
    rules=$("$filter-save" -c -t filter 2>/dev/null) || echo "x $filter-save"
    rules="$rules
$("ip6\${filter#ip}-save" -c -t filter 2>/dev/null)"
    ;;
  nft) rules=$(nft list table ${NFT_TABLE} 2>/dev/null) || nft list tables >/dev/null 2>&1 || echo "x nft" ;;
  *) echo "x ${CUTS_MARKER}" ;;
  esac
  while read -r line; do
    case $line in *firedrill:*) echo "r $line" ;; esac
  done <<FD_RULES
$rules
FD_RULES
fi
true
`;
