# Prints what a node shows about the data and keys of the step $1. $2 is the folder of its keys.
# Each status is "pending", "unknown", or "back" and the receipt's time. The last line has the clocks.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_data, $fd_live.

tag=$1 keys=$2
# BusyBox may print no fraction.
print_receipt() { if [ -e "$1" ]; then echo "back $(date -r "$1" +%s.%N)"; else echo unknown; fi; }
keys_differ() (
  cd "$1" || exit 0
  files=$(find . -type f ! -name .list) || exit 0
  printf '%s\n' "$files" | while IFS= read -r file; do same_pki "$file" "$keys/$file" || exit 1; done || exit 0
  exit 1
)

if [ -e "$fd_data/.$tag" ] || fd_is_old "$tag" || [ -e "$fd_data/__RESTORE_PART__" ] || [ ! -d "$fd_live" ]; then echo "data pending"
else echo "data $(print_receipt "$fd_live/__DATA_RECEIPT__$tag")"
fi
if [ -e "__PKI_ASIDES__/$tag" ] && keys_differ "__PKI_ASIDES__/$tag"; then echo "keys pending"
else echo "keys $(print_receipt "__PKI_ASIDES__/__PKI_RECEIPT__$tag")"
fi
# A new process has the present as its start time, in the units of every other process's.
echo "now $(date +%s.%N) $(cut -d ' ' -f 22 /proc/self/stat)"
