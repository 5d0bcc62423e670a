# Prints the image of the first of the given manifests that exists.
# shellcheck shell=sh

for file in "$@"; do
  [ -f "$file" ] || continue
  sed -n 's/^ *\(- \)\{0,1\}image: *["'"'"']\{0,1\}\([^"'"'"' ]*\).*/\2/p' "$file" | head -n 1
  exit 0
done
