# Creates the folders for a restore, unless the member still has data or less than $1 KiB are free.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_live, $fd_data.

if [ -e "$fd_live" ]; then echo holds; exit 0; fi
[ -d "$fd_data" ] || mkdir -m 700 "$fd_data" || exit 1
rm -rf "$fd_data/__RESTORE_PART__" __RESTORE_FILES__
room=$(fd_free_kib "$fd_data") || exit 1
if [ "$room" -lt "$1" ]; then echo "space $room $1"; exit 0; fi
mkdir -p __OWN__ && mkdir -m 700 __RESTORE_FILES__ "$fd_data/__RESTORE_PART__" && echo ready
