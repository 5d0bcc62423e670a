# Runs one block in a process group of its own. Prints its exit code or "timeout", the line that failed, and the end of its output.
# shellcheck shell=bash
# shellcheck disable=SC2154 # run-block.ts sets the fd_ variables.

fd_kill() {
  kill -s TERM -- "-$fd_pid"
  sleep 0.5
  kill -s KILL -- "-$fd_pid"
}
# Deleting the folder ends the block, which is how `recover` ends a dead runner's.
fd_watch() {
  while kill -0 "$fd_pid"; do
    [ -z "$fd_runner" ] || kill -0 "$fd_runner" || rm -rf "$fd_dir"
    if [ ! -d "$fd_dir" ] || [ "$SECONDS" -gt "$fd_seconds" ]; then fd_kill; return 1; fi
    sleep 0.1
  done
}
fd_main() {
  exec </dev/null 2>/dev/null
  mkdir -m 700 "$fd_dir"
  [ -O "$fd_dir" ] && [ ! -L "$fd_dir" ] && fd_file=$(mktemp "$fd_dir/XXXXXX") && printf '%s\n' "$fd_code" > "$fd_file" || exit 1
  trap 'fd_kill; exit 1' TERM
  trap '' PIPE
  exec 3> >(exec >/dev/null; tail -c 65536 > "$fd_file.part"; mv "$fd_file.part" "$fd_file.out")
  set -m
  (trap - PIPE; exec bash -c "$fd_session" bash "$fd_file" "$fd_options" "$fd_cwd" "$fd_interpreter" "$fd_background") >&3 2>&3 3>&- &
  fd_pid=$!
  set +m
  exec 3>&-
  if [ -n "$fd_background" ]; then (exec >/dev/null; fd_watch) & echo 0; return; fi
  if fd_watch; then wait "$fd_pid"; echo "$?"; else echo timeout; fi
  cat "$fd_file.line" || echo
  # A program that the block left running may keep the output open.
  for _ in 1 2 3 4 5 6 7 8 9 10; do [ -e "$fd_file.out" ] || sleep 0.1; done
  cat "$fd_file.out"
  rm -f "$fd_file" "$fd_file".*
}
fd_main; exit
