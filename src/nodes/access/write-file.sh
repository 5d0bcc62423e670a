# Atomically writes the base64 text $2 to the file $1 with mode $3. $4 makes the temporary name unique.
# shellcheck shell=sh

umask 077
part="$1.$4.part"
printf %s "$2" | base64 -d >"$part" && chmod "$3" "$part" && mv -f "$part" "$1" || { c=$?; rm -f "$part"; exit "$c"; }
