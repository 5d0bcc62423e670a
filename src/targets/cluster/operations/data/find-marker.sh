# Prints the byte offsets of the text $2 in the file $1.
# shellcheck shell=sh

[ -f "$1" ] || { echo absent; exit 0; }
{ LC_ALL=C grep -aboF -e "$2" "$1"; [ $? -le 1 ] || echo broken; } | while read -r line; do echo "${line%%:*}"; done
