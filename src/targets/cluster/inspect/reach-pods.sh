# Dials each pair HOST PORT from the network of process $1, and prints the hosts that answer within $2 seconds.
# shellcheck shell=sh

pid=$1 within=$2
shift 2
command -v nsenter >/dev/null && command -v bash >/dev/null && command -v timeout >/dev/null || exit __NO_TOOLS__
while [ $# -gt 1 ]; do
  (
    said=$(LC_ALL=C nsenter -t "$pid" -n timeout -s KILL "$within" bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2" 2>&1 </dev/null) && said='Connection refused'
    case $said in *'Connection refused'*) echo "$1" ;; esac
  ) &
  shift 2
done
wait
