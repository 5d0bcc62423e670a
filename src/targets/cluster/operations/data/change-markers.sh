# Overwrites the last byte of the marker $2 in the file $1 with the octal byte $3, at each given offset.
# shellcheck shell=sh

set -e
file=$1 marker=$2 byte=$3
shift 3
for at in "$@"; do
  [ "$(dd if="$file" bs=1 skip="$at" count=${#marker} status=none)" = "$marker" ] || { echo "the marker is not at $at" >&2; exit 1; }
done
for at in "$@"; do
  # shellcheck disable=SC2059 # printf must interpret the octal escape.
  printf "\\$byte" | dd of="$file" bs=1 seek="$((at + ${#marker} - 1))" count=1 conv=notrunc status=none
done
sync "$file" 2>/dev/null || sync
