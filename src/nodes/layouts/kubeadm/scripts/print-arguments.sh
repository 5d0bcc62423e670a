# Prints the command line for each pair of arguments ROLE PID. Needs flags.sh.
# shellcheck shell=sh

while [ $# -gt 1 ]; do
  echo "== args $1"
  if [ "$1" = etcd ]; then
    echo etcd
    # Its environment and its config file can hold passwords, so print only times and sizes.
    fd_process_flags "$2" | grep -E '^--(heartbeat-interval|election-timeout|snapshot-count|quota-backend-bytes|max-request-bytes|config-file|auto-compaction-[a-z]*)='
  else
    tr '\000' '\n' < "/proc/$2/cmdline" 2>/dev/null
  fi
  shift 2
done
