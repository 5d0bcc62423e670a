# Prints the start time of each given process.
# shellcheck shell=sh

for pid in "$@"; do
  line=
  { read -r line < "/proc/$pid/stat"; } 2>/dev/null
  [ -n "$line" ] || continue
  # shellcheck disable=SC2086 # Word splitting is intended.
  set -- ${line##*) }
  echo "$pid ${20}"
done
true
