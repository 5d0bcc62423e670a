# Times a connection from the network $1 to host $2, port $3, for at most $4 seconds.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_enter.

require nsenter bash timeout
open_network "$1" || exit 0
LC_ALL=C $fd_enter timeout "$4" bash -c 'echo dialling; TIMEFORMAT="took %3R"; time { true 3<>"/dev/tcp/$0/$1"; }' "$2" "$3" 2>&1 </dev/null
echo "exit $?"
