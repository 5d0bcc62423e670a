# Ends the outage $1 in every network that was recorded for it.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_enter.

restore_dependency() (
  fd_delays=__OUTAGES__/$1
  fd_left=0
  for fd_file in "$fd_delays"/*.net; do
    [ -e "$fd_file" ] || continue
    fd_net=${fd_file##*/}
    fd_net=${fd_net%.net}
    fd_ok=yes
    if open_network "$fd_net"; then $fd_enter true && heal_rules "__RULE_COMMENT__" || fd_ok=; fi
    if end_delay "$fd_net" && [ -n "$fd_ok" ]; then rm -f "$fd_file"; else fd_left=1; fi
  done
  [ "$fd_left" = 0 ] && rm -rf "$fd_delays" || exit 1
  rmdir __OUTAGES__ 2>/dev/null || :
)
