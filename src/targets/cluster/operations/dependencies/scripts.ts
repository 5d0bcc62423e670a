// A pod's rules live in the pod's own network namespace: no network plugin routes around them there, and they never hit another pod that inherits its
// address. The node keeps a file `NETWORK.net` for each network that may hold some.

import { NODE_NETWORK } from "../../../../core/kube/traffic.ts";
import { CUTS_MARKER, OUTAGES, ruleComment } from "../../../../nodes/layouts/own-paths.ts";
import { HOLDER_PERL } from "../network/delay-holder.ts";
import { DELAY_FUNCTIONS } from "../network/delay-scripts.ts";
import { HEAL_FUNCTIONS } from "../network/rules-scripts.ts";

/**
 * `open_network ID` sets `fd_enter`, and fails when the network is gone. It holds the namespace open, because a container may end at any time.
 * For subshells only.
 */
export const OPEN_NETWORK: string = `
open_network() {
  fd_enter=
  [ "$1" != ${NODE_NETWORK} ] || return 0
  fd_enter='nsenter --net=/proc/self/fd/8'
  for fd_path in $(stat -L -c '%i %n' /run/netns/* /proc/[0-9]*/ns/net 2>/dev/null | sed -n "s/^$1 //p"); do
    command exec 8<"$fd_path" && [ "$(stat -L -c %i /proc/self/fd/8)" = "$1" ] && return 0
  done
  return 1
}`;

/** `restore_dependency TAG`; needs the functions of the network family. A network keeps its file until it is restored or gone. */
export const OUTAGE_FUNCTIONS: string = `${OPEN_NETWORK}
restore_dependency() (
  fd_delays=${OUTAGES}/$1
  fd_left=0
  for fd_file in "$fd_delays"/*.net; do
    [ -e "$fd_file" ] || continue
    fd_net=\${fd_file##*/}
    fd_net=\${fd_net%.net}
    fd_ok=yes
    if open_network "$fd_net"; then $fd_enter true && heal_rules "${ruleComment("$1")}" || fd_ok=; fi
    if end_delay "$fd_net" && [ -n "$fd_ok" ]; then rm -f "$fd_file"; else fd_left=1; fi
  done
  [ "$fd_left" = 0 ] && rm -rf "$fd_delays" || exit 1
  rmdir ${OUTAGES} 2>/dev/null || :
)`;

const FUNCTIONS = `${HEAL_FUNCTIONS}${DELAY_FUNCTIONS}${OUTAGE_FUNCTIONS}`;

/** $1 tag, $2 network. */
const RECORD = `${OPEN_NETWORK}
open_network "$2" || { echo "the pod is gone" >&2; exit 1; }
(umask 077 && mkdir -p "${OUTAGES}/$1" && : > "${OUTAGES}/$1/$2.net") || exit 1`;

/** Arguments: tag, network, delay in ms, seconds to live. Prints the number of the queue. */
export const START_HOLDER: string = `${RECORD}
exec $fd_enter perl - "${OUTAGES}/$1" "$2" "$3" 0 0 "$4" <<'FD_PERL'
${HOLDER_PERL}
FD_PERL
`;

/** Arguments: tag, network, the marker's text, rules, and the command that reads them. */
export const ADD_RULES: string = `${RECORD}
[ -n "$fd_enter" ] || printf '%s\\n' "$3" > ${CUTS_MARKER} || exit 1
rules=$4
shift 4
printf '%s' "$rules" | $fd_enter "$@"`;

/** Prints `NETWORK RULE` for each rule of tag $1. Rules whose holder has died let everything pass, and are left out. */
export const LIST_RULES: string = `${FUNCTIONS}
fd_delays=${OUTAGES}/$1
for file in "$fd_delays"/*.net; do
  [ -e "$file" ] || continue
  net=\${file##*/}
  net=\${net%.net}
  [ ! -e "$fd_delays/$net.set" ] || fd_delay_runs "$net" || continue
  open_network "$net" && list_rules "${ruleComment("$1")}" | sed "s/^/$net /"
done
true`;

export const RESTORE: string = `${FUNCTIONS}\nrestore_dependency "$1"`;
