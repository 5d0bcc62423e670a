# Runs the unit $1 once with the remaining arguments, and prints "reset" or the fatal error.
# shellcheck shell=sh

unit=$1
shift
cursor=$(journalctl -q -n 0 --show-cursor | sed -n 's/^-- cursor: //p')
start_server_with oneshot no "$@" >/dev/null || exit 1
# shellcheck disable=SC2143 # The loop only tests for output.
while [ -n "$(systemctl list-jobs --no-legend "$unit" | grep -F "$unit")" ]; do sleep 0.5; done
result=$(systemctl show -p Result --value "$unit")
stop_service term >/dev/null || exit 1
logged() { journalctl -q -o cat -u "$unit" ${cursor:+--after-cursor "$cursor"}; }
if [ "$result" = success ] || logged | grep -q 'membership has been reset'; then echo reset
else logged | sed -n 's/.*level=fatal msg="\(.*\)"$/\1/p' | tail -n 1 | cut -c1-400
fi
