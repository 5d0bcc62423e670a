# Runs the script $2 between markers made from $1, so that one shell can serve many commands.
# shellcheck shell=sh

fd() {
fd_m=$1; fd_t=$2; shift 2
printf '%s<\n' "$fd_m"; printf '%s<\n' "$fd_m" >&2
(eval "$fd_t") </dev/null
fd_c=$?
printf '\n%s>%d\n' "$fd_m" "$fd_c"; printf '\n%s>\n' "$fd_m" >&2
}
