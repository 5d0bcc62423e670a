# Runs one job from the mailbox in the background, at most once, and posts its output.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $work.

take() {
  job=$work/job.$1
  [ ! -e "$job" ] && : > "$job" || return 0
  # shellcheck disable=SC2034 # Unused names only skip fields.
  IFS=. read -r pod client serial seconds expiry <<FD_KEY
$1
FD_KEY
  echo > "$work/held.$client"
  {
    if [ "$expiry" != 0 ] && [ "$(date +%s)" -gt "$expiry" ]; then answer=null
    else
      printf %s "$2" | base64 -d | gzip -d > "$job.sh" && timeout -s KILL "$seconds" /bin/sh "$job.sh" > "$job.out" 2> "$job.err"
      printf '\n%s %s %s\n' "$1" "$?" "$(date +%s)" >> "$job.out"
      answer=\"$(cat "$job.out" "$job.err" | gzip -1 | base64 -w 0)\"
    fi
    printf '{"data":{"used":"","q.%s":null,"a.%s":%s}}' "$1" "$1" "$answer" > "$job.out"
    reply "$job.out"
    rm -f "$job.sh" "$job.out" "$job.err"
  } </dev/null >/dev/null 2>&1 &
}
