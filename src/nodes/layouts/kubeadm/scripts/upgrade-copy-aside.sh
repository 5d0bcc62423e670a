# Copies the files that an upgrade changes from the root $2 to the folder $1.
# shellcheck shell=sh

umask 077
__LIST__
part=$(dirname "$1")/.part-$(basename "$1")
if [ -d "$1" ]; then echo "already aside"; exit 0; fi
mkdir -p "$(dirname "$1")" && chmod 700 "$(dirname "$1")" && rm -rf "$part" && mkdir -m 700 "$part" "$part/tree" || exit 1
list=$(things "$2")
cd "$2/" || exit 1
# A pipe would hide the first tar's failure on a full disk.
echo "$list" | tar -cpf "$part/tar" -T - && tar -C "$part/tree" -xpf "$part/tar" && rm -f "$part/tar" || exit 1
sync
mv "$part" "$1" || exit 1
sync
echo "copied $(find "$1/tree" ! -type d | wc -l) files"
