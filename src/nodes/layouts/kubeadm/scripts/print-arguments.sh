# Prints the command line for each pair of arguments ROLE PID.
# shellcheck shell=sh

while [ $# -gt 1 ]; do
  echo "== args $1"
  tr '\000' '\n' < "/proc/$2/cmdline" 2>/dev/null
  # The environment can hold passwords, so print only etcd's timing and size settings.
  [ "$1" != etcd ] || tr '\000' '\n' < "/proc/$2/environ" 2>/dev/null | grep -E '^ETCD_(HEARTBEAT_INTERVAL|ELECTION_TIMEOUT|SNAPSHOT_COUNT|QUOTA_BACKEND_BYTES|MAX_REQUEST_BYTES|CONFIG_FILE|AUTO_COMPACTION_[A-Z]*)='
  shift 2
done
