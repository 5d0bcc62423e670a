# Prints whether a file below the root $2 has changed since the upgrade of the copy $1 began.
# shellcheck shell=sh

__STAMPS__
# Without stamps, nothing shows that the files are unchanged.
if [ ! -e "$1/stamps" ]; then echo changed; exit 0; fi
before=$(cat "$1/stamps") && now=$(stamps "$2") || exit 1
if [ "$now" = "$before" ]; then echo unchanged; else echo changed; fi
