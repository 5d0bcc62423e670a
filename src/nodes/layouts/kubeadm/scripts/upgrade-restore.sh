# Restores the changed files from the copy $1 to the root $2. A held manifest stays held.
# shellcheck shell=sh

umask 077
cd "$1/tree" || exit 1
same() {
  if [ -L "$1" ]; then [ "$(readlink "$1")" = "$(readlink "$2" 2>/dev/null)" ]
  else [ -f "$2" ] && [ ! -L "$2" ] && cmp -s "$1" "$2" && [ "$(stat -c '%a %u %g' "$1")" = "$(stat -c '%a %u %g' "$2")" ]; fi
}
find . ! -type d > ../list || exit 1
changed=0
while IFS= read -r from; do
  to=$2/${from#./}
  case $to in "$2__MANIFESTS__"/*) if [ -e "$2__HELD__/${to##*/}" ]; then to=$2__HELD__/${to##*/}; fi ;; esac
  if same "$from" "$to"; then continue; fi
  mkdir -p "${to%/*}" && cp -a "$from" "${to%/*}/.firedrill-${to##*/}" && mv -f "${to%/*}/.firedrill-${to##*/}" "$to" || exit 1
  changed=$((changed + 1))
done < ../list
sync
echo "put back $changed files"
