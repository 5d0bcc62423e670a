# Sends the signal $3 to the process $1 if its start time is still $2. Prints "sent" or "gone".
# shellcheck shell=sh

pid=$1 started=$2 name=$3
{ IFS= read -r stat < "/proc/$pid/stat"; } 2>/dev/null || { echo gone; exit 0; }
# The second field is the command in parentheses and may contain spaces, so count from the last parenthesis.
set -f
# shellcheck disable=SC2086 # Word splitting is intended.
set -- ${stat##*) }
[ "$1" != Z ] && [ "${20}" = "$started" ] || { echo gone; exit 0; }
if kill -s "$name" "$pid"; then echo sent
# The process may have exited since the check above.
elif [ -d "/proc/$pid" ]; then exit 1
else echo gone; fi
