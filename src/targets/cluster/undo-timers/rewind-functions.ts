// Old etcd data back on several machines that cannot talk to one another. Old data must not meet a member that still runs on the new, and no API server
// may fill its caches from one. So each machine stops its own, and goes on once it has seen every other member's port refuse a connection.

import { FORCED_MARK } from "../../../nodes/layouts/own-paths.ts";

/** How long a machine waits for the others' timers. */
const WAIT_S = 60;
/** It stays down this much longer, so that the others see it down too. */
const LINGER_S = 8;

/** Beside a forced cluster a port has to refuse this long: a k3s server that loses its quorum exits, and listens again some ten seconds later. */
const RESTART_S = 30;

/** Defines `dm_refuses HOST PORT`. Silence is no refusal: a member behind a cut may well be running. */
const REFUSES_FUNCTION = `dm_refuses() { LC_ALL=C timeout 3 bash -c ': < "/dev/tcp/$1/$2"' firedrill "$1" "$2" 2>&1 | grep -q refused; }`;

/**
 * `dm_watch_members URL…` comes before the stops, `dm_await_members` after them, and `dm_rewind FUNCTION TAG` moves the data. When a member keeps running, a
 * machine whose etcd was held goes on: it is late, and the procedure never finished. One whose etcd was in service keeps its data: the procedure may have
 * finished, with this timer the only one that was not disarmed. Either way only one side has a quorum.
 *
 * That does not hold under the mark of operations/forced-cluster.ts. There a member waits for as long as it takes, unless those that run list all voters.
 * A control plane without a member starts meanwhile, and `dm_restart_after_late` clears its caches when the last member has stopped.
 */
export const REWIND_FUNCTIONS: string = `
${REFUSES_FUNCTION}
trap 'exit 0' USR1
dm_watch_members() {
  # After a reboot in the middle, what counts is what it found the first time.
  [ -s "$fd_dir/found" ] || dm_scan > "$fd_dir/found"
  echo $(($# + 1)) > "$fd_dir/voters"
  mkdir -p "$fd_dir/running"
  if dm_is_forced; then needed=${RESTART_S * 2}; else needed=1; fi
  for url in "$@"; do
    each=$(echo "\${url#*//}" | tr -d '[]')
    echo "$url" > "$fd_dir/running/$each"
    refusals=0
    while [ -e "$fd_dir/running/$each" ]; do
      if dm_refuses "\${each%:*}" "\${each##*:}"; then refusals=$((refusals + 1)); else refusals=0; fi
      if [ "$refusals" -ge "$needed" ]; then rm -f "$fd_dir/running/$each"; else sleep 0.5; fi
    done </dev/null >/dev/null 2>&1 &
  done
}
dm_all_down() { [ -z "$(ls "$fd_dir/running")" ]; }
dm_is_forced() { ls "$fd_data"/.fd-*/${FORCED_MARK} >/dev/null 2>&1; }
# The peer port lists the members without a quorum, too.
dm_none_is_forced() {
  for url in $(cat "$fd_dir/running"/* 2>/dev/null); do
    [ "$(dm_peer_curl -m 5 "$url/members" | tr '{' '\\n' | grep peerURLs | grep -vc '"isLearner":true')" -ge "$(cat "$fd_dir/voters")" ] || return 1
  done 2>/dev/null
}
# CONDITION: the timer counts as armed while it waits, so that recover can take over, which ends the script.
dm_wait_armed() {
  mv "$fd_dir/firing" "$fd_dir/armed"
  while [ -d "$fd_dir/running" ] && ! "$1"; do sleep 1; done
  [ -d "$fd_dir/running" ] && mv "$fd_dir/armed" "$fd_dir/firing" || { kill -s USR1 $$; exit 0; }
}
dm_await_members() {
  n=0
  while ! dm_all_down && [ "$n" -lt ${WAIT_S} ]; do
    n=$((n + 1))
    sleep 1
  done
  if ! dm_all_down && dm_is_forced; then dm_wait_armed dm_none_is_forced; fi
  running=$(ls "$fd_dir/running")
  [ -n "$running" ] && [ -e "$fd_dir/${FORCED_MARK}" ] || rm -rf "$fd_dir/running"
  if [ -n "$running" ]; then echo "not seen down:" $running; return 0; fi
  : > "$fd_dir/all-down"
  sleep ${LINGER_S}
}
dm_rewind() {
  if [ ! -e "$fd_dir/all-down" ] && ! dm_is_forced && ! grep -qx "h etcd" "$fd_dir/found" && [ -e "$fd_data/.$2/member" ] && [ -e "$fd_data/\${fd_moves:-member}" ]; then
    echo "other members did not stop, so this one keeps the data it ran on"
    return 1
  fi
  "$@"
}
dm_restart_after_late() {
  [ -d "$fd_dir/running" ] || { echo skipped; return 0; }
  dm_wait_armed dm_all_down
  for each in apiserver controller-manager scheduler; do dm_processes "$each"; done | while read -r pid start state; do
    dm_signal "$pid" "$start" KILL >/dev/null || true
  done
}`;
