# Prints the number of files and bytes under the folder $1, or nothing on failure.
# shellcheck shell=sh

command -v find >/dev/null || via=busybox
# shellcheck disable=SC2086 # $via is empty or one word.
cd "$1" && { $via find . \( -path ./.velero -o -path ./lost+found \) -prune -o -type f -exec $via stat -c %s {} + || echo failed; } |
$via awk '/failed/ { bad = 1 } { files++; bytes += $1 } END { if (!bad) printf "%.0f %.0f", files, bytes }'
