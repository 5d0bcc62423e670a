# Finds and ends the processes that delay packets. Needs heal-functions.sh.
# shellcheck shell=sh

fd_delays=__DELAYS__
fd_delay_runs() {
  fd_pid=
  # shellcheck disable=SC2034 # Callers read what this sets.
  { read -r fd_delay fd_jitter fd_rate fd_pid fd_start fd_queue < "$fd_delays/$1.set"; } 2>/dev/null
  [ -n "$fd_pid" ] || return 1
  fd_stat=
  { IFS= read -r fd_stat < "/proc/$fd_pid/stat"; } 2>/dev/null
  [ -n "$fd_stat" ] || return 1
  set -f
  # shellcheck disable=SC2086 # Word splitting is intended.
  set -- ${fd_stat##*) }
  set +f
  [ "$1" != Z ] && [ "${20}" = "$fd_start" ]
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
  # End the process even if rules remain: without it they let every packet pass.
  end_delay "$1" && [ "$fd_healed" = 0 ]
}
clear_link() {
  heal_rules "firedrill:link:$1"
  fd_cleared=$?
  clear_delay "$1" && [ "$fd_cleared" = 0 ]
}
