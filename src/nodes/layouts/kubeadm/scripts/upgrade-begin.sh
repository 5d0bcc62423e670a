# Records in the copy $1 that the upgrade has begun.
# shellcheck shell=sh

[ -d "$1/tree" ] || { echo "there is no copy $1" >&2; exit 1; }
: > "$1/begun" && sync
