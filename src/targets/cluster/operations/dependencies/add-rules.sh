# Pipes the rules $4 into the command that follows, in the network $2. Needs record-network.sh.
# shellcheck shell=sh

[ -n "$fd_enter" ] || printf '%s\n' "$3" > __CUTS_MARKER__ || exit 1
rules=$4
shift 4
printf '%s' "$rules" | $fd_enter "$@"
