# Records in the copy $1 that the upgrade has begun, and the state of the files below the root $2.
# shellcheck shell=sh

__STAMPS__
[ -d "$1/tree" ] || { echo "there is no copy $1" >&2; exit 1; }
if [ -e "$1/begun" ]; then exit 0; fi
stamps "$2" > "$1/stamps" && sync && : > "$1/begun" && sync
