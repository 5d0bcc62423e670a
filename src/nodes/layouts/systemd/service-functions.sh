# Holds a systemd service down with a drop-in, which survives a reboot, and releases it.
# shellcheck shell=sh

hold_unit() {
  fd_units=__UNITS__/$1.d
  if [ -e "$fd_units/__HELD_FILE__" ]; then echo "already held"; return 0; fi
  mkdir -p "$fd_units" || return 1
  if [ ! -e "$fd_units/firedrill-with" ]; then
    for fd_each in $(systemctl show -p RequiredBy -p BoundBy -p ConsistsOf --value "$1"); do
      case $fd_each in *.service) systemctl is-active -q "$fd_each" && echo "$fd_each" ;; esac
    done > "$fd_units/firedrill-with"
  fi
  printf '%s\n' "# Firedrill holds this service back for a drill. Without this file it can be started again." \
    "[Unit]" "ConditionPathExists=!$fd_units/__HELD_FILE__" > "$fd_units/__HELD_FILE__" || return 1
  rm -f "$fd_units/__EDITED_FILE__" "$fd_units/__EDITED_ENVIRONMENT__"
  systemctl daemon-reload && echo held
}
stop_unit() {
  hold_unit "$1" || return 1
  if [ "$2" = kill ]; then systemctl kill -s KILL "$1" 2>/dev/null; else systemctl kill -s CONT "$1" 2>/dev/null; fi
  systemctl stop "$1"
}
start_unit() {
  fd_with=$(cat "$fd_units/firedrill-with" 2>/dev/null)
  systemctl daemon-reload || return 1
  systemctl reset-failed "$1" 2>/dev/null
  # shellcheck disable=SC2086 # Word splitting is intended.
  systemctl start --no-block "$1" $fd_with
}
release_unit() {
  fd_units=__UNITS__/$1.d
  if [ -e "$fd_units/__HELD_FILE__" ] || [ -e "$fd_units/__EDITED_FILE__" ]; then fd_did=released; else fd_did="not held"; fi
  rm -f "$fd_units/__HELD_FILE__" "$fd_units/__EDITED_FILE__" "$fd_units/__EDITED_ENVIRONMENT__"
  start_unit "$1" || return 1
  rm -f "$fd_units/firedrill-with"
  rmdir "$fd_units" 2>/dev/null
  echo "$fd_did"
}
edit_unit() {
  fd_units=__UNITS__/$1.d
  rm -f "$fd_units/__HELD_FILE__"
  start_unit "$1"
}
