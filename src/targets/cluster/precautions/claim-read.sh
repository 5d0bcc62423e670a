# Prints the age in seconds and the holder of the claim in the folder $1.
# shellcheck shell=sh

[ -e "$1/holder" ] || exit 0
echo $(($(date +%s) - $(stat -c %Y "$1/holder")))
cat "$1/holder"
