# Dials each pair of arguments HOST PORT at once, for at most $1 seconds. Prints `POSITION STATUS`.
# Needs the function reach.
# shellcheck shell=sh

seconds=$1
shift
position=0
while [ $# -gt 1 ]; do
  { reach "$1" "$2" "$seconds"; echo "$position $?"; } &
  position=$((position + 1))
  shift 2
done
wait
