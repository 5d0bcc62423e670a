# Lists the folder $1 to depth $2: kind, readability, owner, size, modification time and path.
# shellcheck shell=sh

find -L "$1" -maxdepth "$2" | while IFS= read -r file; do
  kind=f; may=-
  if [ -d "$file" ]; then kind=d; [ -r "$file" ] && [ -x "$file" ] && may=r; elif [ -f "$file" ]; then [ -r "$file" ] && may=r; else continue; fi
  echo "$kind $may $(stat -L -c '%u %s %Y' "$file") $file"
done
