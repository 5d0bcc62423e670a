// What is run on a node several times a second to see what is there. POSIX sh without external programs, unless there are packet filter rules of
// ours: a fork costs more than all the rest.

import type { Layout } from "../../../nodes/layouts/layout.ts";
import { CUTS_MARKER, DELAYS, NFT_TABLE, PKI_ASIDES } from "../../../nodes/layouts/own-paths.ts";

/**
 * Wants `fd_data`, etcd's data folder, and `fd_service`, its keeper's `shellName`. Prints a line for each thing found: `b BOOT-ID START` of process 1,
 * `p`, `m` and `h` as `Layout.shell.processes` says,
 * `d FOLDER` data set aside, `k TAG` pki copied aside, `r RULE` a rule of ours, `x WHY` for what could not be read,
 * `l FROM DELAY JITTER RATE PROCESS HELD BYTES` a slow link with the state of its process.
 */
export function scanScript(layout: Layout): string {
  return `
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
${layout.shell.processes}
for dir in "$fd_data"/.fd-* "$fd_data".fd-*; do [ -e "$dir" ] && echo "d $dir"; done
for dir in ${PKI_ASIDES}/fd-*; do [ -e "$dir" ] && echo "k \${dir#${PKI_ASIDES}/}"; done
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
}
