# Releases the hold of client $1, and lets the agent exit unless it is busy. Needs usage.sh.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $work.

# shellcheck disable=SC2086 # $1 may be "*".
rm -f "$work"/held.$1 "$work/held.start"
found=$(usage)
[ "$found" = busy ] || : > "$work/left"
echo "$found"
