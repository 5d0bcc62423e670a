# Prints the node's time and the start time of the process $1, in seconds since the epoch.
# shellcheck shell=sh

read -r up rest < /proc/uptime
now=$(date +%s)
{ IFS= read -r stat < "/proc/$1/stat"; } 2>/dev/null || exit 3
set -f
# shellcheck disable=SC2086 # Word splitting is intended.
set -- ${stat##*) }
echo "$now $((now - ${up%.*} + ${20} / 100))"
