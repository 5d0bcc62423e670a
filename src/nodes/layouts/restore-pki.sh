# Restores the changed certificates from the copy $2 to $1, then deletes the copy.
# The receipt beside the copy has the time of the last change, or one in 1970 if nothing changed.
# shellcheck shell=sh

same_pki() {
  [ -f "$2" ] && [ ! -L "$2" ] && cmp -s "$1" "$2" && [ "$(stat -c '%a %u %g' "$1")" = "$(stat -c '%a %u %g' "$2")" ]
}
restore_pki() {
  gone=$(dirname "$2")/.gone-$(basename "$2")
  rm -rf "$gone" "$(dirname "$2")/.part-$(basename "$2")" || return 1
  receipt=$(dirname "$2")/__PKI_RECEIPT__$(basename "$2")
  [ -e "$receipt" ] || { mkdir -p "$(dirname "$2")" && touch -t 197001020000 "$receipt"; } 2>/dev/null
  if [ ! -d "$2" ]; then echo "nothing: nothing was aside"; return 0; fi
  end_renewal "$(dirname "$2")/.renewal" 2> /dev/null
  changed=0
  find "$2" -type f > "$2/.list" || return 1
  while IFS= read -r from; do
    f=${from#"$2/"}
    if [ "$f" = .list ] || same_pki "$from" "$1/$f"; then continue; fi
    touch "$receipt" 2>/dev/null
    mkdir -p "$(dirname "$1/$f")" && cp -a "$from" "$1/$f.firedrill" && mv -f "$1/$f.firedrill" "$1/$f" || return 1
    changed=$((changed + 1))
  done < "$2/.list"
  sync
  mv "$2" "$gone" && rm -rf "$gone" || return 1
  echo "put back $changed files"
}
