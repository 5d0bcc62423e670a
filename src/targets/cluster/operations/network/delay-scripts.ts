// The shell around the process that holds packets: the operations run it, and dead-men on the node carry the clearing part along.

import { DELAYS } from "../../../../nodes/layouts/own-paths.ts";
import { HOLDER_PERL } from "./delay-holder.ts";
import { HEAL_FUNCTIONS } from "./rules-scripts.ts";

/**
 * To be put behind HEAL_FUNCTIONS. `clear_delay FROM` takes out the rules of a delay and ends its process; `clear_link FROM` takes out those of a cut of
 * the same link as well. Nothing to clear is fine. The rules go first: what the process lets go as it ends then finds no queue any more.
 */
export const DELAY_FUNCTIONS = `
fd_delays=${DELAYS}
fd_delay_runs() {
  fd_pid=
  { read -r fd_delay fd_jitter fd_rate fd_pid fd_start fd_queue < "$fd_delays/$1.set"; } 2>/dev/null
  [ -n "$fd_pid" ] || return 1
  fd_stat=
  { IFS= read -r fd_stat < "/proc/$fd_pid/stat"; } 2>/dev/null
  [ -n "$fd_stat" ] || return 1
  set -f
  set -- \${fd_stat##*) }
  set +f
  [ "$1" != Z ] && [ "\${20}" = "$fd_start" ]
}
end_delay() {
  fd_n=0
  while fd_delay_runs "$1"; do
    fd_n=$((fd_n + 1))
    case $fd_n in
    1) kill -s TERM "$fd_pid" ;;
    40) kill -s KILL "$fd_pid" ;;
    80) echo "process $fd_pid that holds packets does not end" >&2; return 1 ;;
    esac
    sleep 0.1
  done
  rm -f "$fd_delays/$1.set" "$fd_delays/$1.seen" "$fd_delays/$1.set.part" "$fd_delays/$1.seen.part"
  rmdir "$fd_delays" 2>/dev/null || :
}
clear_delay() {
  heal_rules "firedrill:delay:$1"
  fd_healed=$?
  # In any case: without it the rules let everything pass.
  end_delay "$1" && [ "$fd_healed" = 0 ]
}
clear_link() {
  heal_rules "firedrill:link:$1"
  fd_cleared=$?
  clear_delay "$1" && [ "$fd_cleared" = 0 ]
}`;

/** Arguments: name, delay ms, jitter ms, bytes a second, seconds to live. Prints the queue's number. One that runs with these very numbers stays. */
export const START_DELAY: string = `${HEAL_FUNCTIONS}${DELAY_FUNCTIONS}
if fd_delay_runs "$1" && [ "$fd_delay $fd_jitter $fd_rate" = "$2 $3 $4" ]; then
  echo "$fd_queue"
  exit 0
fi
clear_delay "$1" || exit 1
(umask 077 && mkdir -p ${DELAYS}) || exit 1
exec perl - ${DELAYS} "$@" <<'FD_PERL'
${HOLDER_PERL}
FD_PERL
`;

/** Arguments: the names of the members whose links into this node are cleared. */
export const CLEAR_DELAYS: string = `${HEAL_FUNCTIONS}${DELAY_FUNCTIONS}
fd_all=0
for fd_from in "$@"; do clear_delay "$fd_from" || fd_all=1; done
exit $fd_all`;
