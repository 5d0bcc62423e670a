# Records the packet filter $1, then pipes the rules $2 into the command that follows.
# shellcheck shell=sh

printf '%s\n' "$1" > __CUTS_MARKER__ || exit 1
rules=$2
shift 2
printf '%s' "$rules" | "$@"
