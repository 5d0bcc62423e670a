# Atomically writes standard input to the file $1. $2 makes the temporary name unique.
# shellcheck shell=sh

umask 077
part="$1.$2.part"
cat >"$part" && mv -f "$part" "$1" || { c=$?; rm -f "$part"; exit "$c"; }
