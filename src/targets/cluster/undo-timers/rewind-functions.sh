# Brings old etcd data back on several machines that can't talk to each other. See rewind-functions.ts.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_dir, $fd_data.

# Only a refusal counts, not silence: a member behind a network cut may still be running.
dm_refuses() { LC_ALL=C timeout 3 bash -c ': < "/dev/tcp/$1/$2"' firedrill "$1" "$2" 2>&1 | grep -q refused; }
trap 'exit 0' USR1
dm_watch_members() {
  # Keep the first scan if a reboot interrupted the script.
  [ -s "$fd_dir/found" ] || dm_scan > "$fd_dir/found"
  echo $(($# + 1)) > "$fd_dir/voters"
  mkdir -p "$fd_dir/running"
  if dm_is_forced; then needed=__FORCED_REFUSALS__; else needed=1; fi
  for url in "$@"; do
    each=$(echo "${url#*//}" | tr -d '[]')
    echo "$url" > "$fd_dir/running/$each"
    refusals=0
    while [ -e "$fd_dir/running/$each" ]; do
      if dm_refuses "${each%:*}" "${each##*:}"; then refusals=$((refusals + 1)); else refusals=0; fi
      if [ "$refusals" -ge "$needed" ]; then rm -f "$fd_dir/running/$each"; else sleep 0.5; fi
    done </dev/null >/dev/null 2>&1 &
  done
}
dm_all_down() { [ -z "$(ls "$fd_dir/running")" ]; }
dm_is_forced() { ls "$fd_data"/.fd-*/__FORCED_MARK__ >/dev/null 2>&1; }
# The peer port lists the members even without a quorum.
dm_none_is_forced() {
  # shellcheck disable=SC2013 # URLs contain no spaces.
  for url in $(cat "$fd_dir/running"/* 2>/dev/null); do
    [ "$(dm_peer_curl -m 5 "$url/members" | tr '{' '\n' | grep peerURLs | grep -vc '"isLearner":true')" -ge "$(cat "$fd_dir/voters")" ] || return 1
  done 2>/dev/null
}
# CONDITION: the timer counts as armed while it waits, so that `recover` can take over, which ends this script.
dm_wait_armed() {
  mv "$fd_dir/firing" "$fd_dir/armed"
  while [ -d "$fd_dir/running" ] && ! "$1"; do sleep 1; done
  [ -d "$fd_dir/running" ] && mv "$fd_dir/armed" "$fd_dir/firing" || { kill -s USR1 $$; exit 0; }
}
dm_await_members() {
  n=0
  while ! dm_all_down && [ "$n" -lt __WAIT_S__ ]; do
    n=$((n + 1))
    sleep 1
  done
  if ! dm_all_down && dm_is_forced; then dm_wait_armed dm_none_is_forced; fi
  running=$(ls "$fd_dir/running")
  [ -n "$running" ] && [ -e "$fd_dir/__FORCED_MARK__" ] || rm -rf "$fd_dir/running"
  # shellcheck disable=SC2086 # Word splitting is intended.
  if [ -n "$running" ]; then echo "not seen down:" $running; return 0; fi
  : > "$fd_dir/all-down"
  sleep __LINGER_S__
}
dm_rewind() {
  if [ ! -e "$fd_dir/all-down" ] && ! dm_is_forced && ! grep -qx "h etcd" "$fd_dir/found" && [ -e "$fd_data/.$2/member" ] && [ -e "$fd_data/${fd_moves:-member}" ]; then
    echo "other members did not stop, so this one keeps the data it ran on"
    return 1
  fi
  "$@"
}
dm_restart_after_late() {
  [ -d "$fd_dir/running" ] || { echo skipped; return 0; }
  dm_wait_armed dm_all_down
  # shellcheck disable=SC2034 # The variable only counts attempts.
  for each in apiserver controller-manager scheduler; do dm_processes "$each"; done | while read -r pid start state; do
    dm_signal "$pid" "$start" KILL >/dev/null || true
  done
}
