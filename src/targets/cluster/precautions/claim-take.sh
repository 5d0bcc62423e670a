# Claims the folder $1 for the holder $2, replacing the stale holder $4. Prints the other holder if that fails.
# shellcheck shell=sh

umask 077
mkdir -p "$1" && printf '%s' "$2" > "$1/new.$3" || exit 1
[ -z "$4" ] || [ "$(cat "$1/holder" 2>/dev/null)" != "$4" ] || rm -f "$1/holder"
ln "$1/new.$3" "$1/holder" 2>/dev/null || [ -e "$1/holder" ] || { rm -f "$1/new.$3"; exit 1; }
rm -f "$1/new.$3"
[ "$(cat "$1/holder")" = "$2" ] || cat "$1/holder"
