# Arms the undo timer in the folder $1, with systemd or with a sleeping process.
# shellcheck shell=sh

dir=$1 unit=$2 seconds=$3 systemd=$4
: > "$dir/armed" || exit 1
if [ "$systemd" = yes ]; then
  # Every daemon-reload and boot restarts OnActiveSec, so also set the deadline by the node's clock.
  if at=$(date -u -d "@$(($(date +%s) + seconds + 2))" '+%Y-%m-%d %H:%M:%S'); then
    printf '[Timer]\nOnCalendar=%s UTC\nPersistent=true\n' "$at" >> "__UNITS__/$unit.timer"
  fi
  set_unit "$unit"
else
  setsid sh -c 'sleep "$1"; exec sh "$2"' firedrill "$seconds" "$dir/run.sh" </dev/null >/dev/null 2>&1 &
  echo $! > "$dir/waiter"
fi
