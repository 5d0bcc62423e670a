#!/bin/sh
# Apple's ps, for one pid: padded columns, and lstart in the caller's locale and time zone. Linux's own answers the rest.
[ "$1 $2 $3 $4 $5" = '-o state= -o lstart= -p' ] || exec '@FOLDER@/with-proc' '@FOLDER@/real/ps' "$@"
[ ! -e '@FOLDER@/broken' ] || exit 1
read -r stat <"@FOLDER@/proc/$6/stat" || exit 1
# shellcheck disable=SC2086 # Splits the fields.
set -- ${stat##*) }
printf '%-4s %-28s\n' "$1s+" "$(date -d "@$((1796256000 + ${20} / 100))" +%c)"
