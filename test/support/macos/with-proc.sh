#!/bin/sh
# with-proc.sh PROGRAM ARGUMENTS...: runs Linux's own ps or lsof, which alone get /proc back.
[ ! -e '@FOLDER@/broken' ] || exit 1
# shellcheck disable=SC2016 # For the inner shell.
exec unshare --mount sh -c 'mount -n --rbind "$0/proc" /proc && exec "$@"' '@FOLDER@' "$@"
