# Prints the free KiB and mount point for the folder $1, then the size of each further path or program.
# shellcheck shell=sh

folder=$1
shift
while [ ! -d "$folder" ]; do folder=${folder%/*}; [ -n "$folder" ] || folder=/; done
# shellcheck disable=SC2034 # Unused names only skip fields.
df -Pk "$folder" | { read -r line; read -r a b c free d mount; echo "$free"; echo "$mount"; }
for each in "$@"; do
  case $each in /*) ;; *) each=$(command -v "$each") || continue ;; esac
  [ ! -e "$each" ] || du -skL "$each" | { read -r size rest; echo "$size"; }
done
