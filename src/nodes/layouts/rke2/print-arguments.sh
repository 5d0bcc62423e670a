# Prints the command line for each pair of arguments ROLE PID, except etcd's.
# shellcheck shell=sh

while [ $# -gt 1 ]; do
  [ "$1" = etcd ] || { echo "== args $1"; tr '\000' '\n' < "/proc/$2/cmdline" 2>/dev/null; }
  shift 2
done
