# Brings old etcd data back on several machines that can't talk to each other. See rewind-functions.ts.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_dir, $fd_data.

# Only a refusal counts, not silence: a member behind a network cut may still be running.
dm_refuses() { LC_ALL=C timeout 3 bash -c ': < "/dev/tcp/$1/$2"' firedrill "$1" "$2" 2>&1 | grep -q refused; }
dm_watch_members() {
  # Keep the first scan if a reboot interrupted the script.
  [ -s "$fd_dir/found" ] || dm_scan > "$fd_dir/found"
  mkdir -p "$fd_dir/running"
  for url in "$@"; do
    each=$(echo "${url#*//}" | tr -d '[]')
    : > "$fd_dir/running/$each"
    while [ -e "$fd_dir/running/$each" ]; do
      if dm_refuses "${each%:*}" "${each##*:}"; then rm -f "$fd_dir/running/$each"; else sleep 0.5; fi
    done </dev/null >/dev/null 2>&1 &
  done
}
dm_all_down() { [ -z "$(ls "$fd_dir/running")" ]; }
dm_await_members() {
  n=0
  while ! dm_all_down && [ "$n" -lt __WAIT_S__ ]; do
    n=$((n + 1))
    sleep 1
  done
  running=$(ls "$fd_dir/running")
  rm -rf "$fd_dir/running"
  # shellcheck disable=SC2086 # Word splitting is intended.
  if [ -n "$running" ]; then echo "not seen down:" $running; return 0; fi
  : > "$fd_dir/all-down"
  sleep __LINGER_S__
}
dm_rewind() {
  if [ ! -e "$fd_dir/all-down" ] && ! grep -qx "h etcd" "$fd_dir/found" && [ -e "$fd_data/.$2/member" ] && [ -e "$fd_data/${fd_moves:-member}" ]; then
    echo "other members did not stop, so this one keeps the data it ran on"
    return 1
  fi
  "$@"
}
