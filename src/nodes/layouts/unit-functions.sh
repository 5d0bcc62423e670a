# Enables and removes the systemd units of a timer.
# shellcheck shell=sh

set_unit() {
  systemctl enable --no-reload "$1.timer" 2>&1 && systemctl daemon-reload && systemctl start "$1.timer" 2>&1 && systemctl is-active "$1.timer"
}
drop_unit() {
  [ -e "__UNITS__/$1.timer" ] || return 0
  # On a read-only disk, a timer can only be stopped.
  systemctl disable --no-reload --now "$1.timer" >/dev/null 2>&1 || systemctl stop "$1.timer" >/dev/null 2>&1
  rm -f "__UNITS__/$1.timer" "__UNITS__/$1.service" "/var/lib/systemd/timers/stamp-$1.timer"
  systemctl daemon-reload >/dev/null 2>&1
}
