// Old etcd data back on several machines that cannot talk to one another. Old data must not meet a member that still runs on the new, and no API server
// may fill its caches from one. So each machine stops its own, and goes on once it has seen every other member's port refuse a connection.

/** How long a machine waits for the others' timers. */
const WAIT_S = 60;
/** It stays down this much longer, so that the others see it down too. */
const LINGER_S = 8;

/** Defines `dm_refuses HOST PORT`. Silence is no refusal: a member behind a cut may well be running. */
const REFUSES_FUNCTION = `dm_refuses() { LC_ALL=C timeout 3 bash -c ': < "/dev/tcp/$1/$2"' firedrill "$1" "$2" 2>&1 | grep -q refused; }`;

/**
 * `dm_watch_members HOST:PORT…` comes before the stops, `dm_await_members` after them, and `dm_rewind FUNCTION TAG` moves the data. When a member keeps running, a
 * machine whose etcd was held goes on: it is late, and the procedure never finished. One whose etcd was in service keeps its data: the procedure may have
 * finished, with this timer the only one that was not disarmed.
 */
export const REWIND_FUNCTIONS: string = `
${REFUSES_FUNCTION}
dm_watch_members() {
  # After a reboot in the middle, what counts is what it found the first time.
  [ -s "$fd_dir/found" ] || dm_scan > "$fd_dir/found"
  mkdir -p "$fd_dir/running"
  for each in "$@"; do
    : > "$fd_dir/running/$each"
    while [ -e "$fd_dir/running/$each" ]; do
      if dm_refuses "\${each%:*}" "\${each##*:}"; then rm -f "$fd_dir/running/$each"; else sleep 0.5; fi
    done </dev/null >/dev/null 2>&1 &
  done
}
dm_await_members() {
  n=0
  while running=$(ls "$fd_dir/running") && [ -n "$running" ] && [ "$n" -lt ${WAIT_S} ]; do
    n=$((n + 1))
    sleep 1
  done
  rm -rf "$fd_dir/running"
  if [ -n "$running" ]; then echo "not seen down:" $running; return 0; fi
  : > "$fd_dir/all-down"
  sleep ${LINGER_S}
}
dm_rewind() {
  if [ ! -e "$fd_dir/all-down" ] && ! grep -qx "h etcd" "$fd_dir/found" && [ -e "$fd_data/.$2/member" ] && [ -e "$fd_data/member" ]; then
    echo "other members did not stop, so this one keeps the data it ran on"
    return 1
  fi
  "$@"
}`;
