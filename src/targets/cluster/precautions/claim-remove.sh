# Removes the claim in the folder $1 if $2 holds it.
# shellcheck shell=sh

[ "$(cat "$1/holder" 2>/dev/null)" != "$2" ] || rm -f "$1/holder"
rmdir "$1" "${1%/*}" 2>/dev/null
true
