# Prints the files that drills left in the given folders.
# shellcheck shell=sh

for folder in "$@"; do
  for path in "$folder"/fd-*; do [ -e "$path" ] && echo "k $path"; done
done
true
