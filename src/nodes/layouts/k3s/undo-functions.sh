# The part of the undo script that is specific to k3s and RKE2.
# shellcheck shell=sh

dm_stop() {
  stop_service "$2" || return 1
  n=0
  while found=$(dm_processes "$1"); [ -n "$found" ]; do
    n=$((n + 1))
    [ "$n" -le 150 ] || { echo "it still runs"; return 1; }
    # shellcheck disable=SC2034 # Unused names only skip fields.
    printf '%s\n' "$found" | while read -r pid start state; do
      if [ "$2" = kill ]; then dm_signal "$pid" "$start" KILL; else dm_signal "$pid" "$start" TERM; dm_signal "$pid" "$start" CONT; fi
    done >/dev/null
    sleep 0.5
  done
}
dm_bring_back() {
  if [ ! -e __DROP_INS__/__HELD_FILE__ ] || [ -n "$(dm_processes etcd)" ]; then
    echo "etcd is not stopped here: its data is not touched"
    return 1
  fi
  bring_back_data "$1"
}
dm_await() {
  n=0
  while [ -z "$(dm_processes "$1")" ]; do
    n=$((n + 1))
    [ "$n" -le 360 ] || { echo "no process after 180 s"; return 1; }
    sleep 0.5
  done
}
