# Deletes the copy $1.
# shellcheck shell=sh

if [ -d "$1" ]; then did=removed; else did="nothing: nothing was aside"; fi
rm -rf "$1/begun" || exit 1
rm -rf "$1" "$(dirname "$1")/.part-$(basename "$1")" || exit 1
echo "$did"
