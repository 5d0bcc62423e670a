# Copies the certificates in $1 to $2, which appears only when complete. The layout defines copy_pki_files.
# shellcheck shell=sh

copy_pki() {
  part=$(dirname "$2")/.part-$(basename "$2")
  if [ -d "$2" ]; then echo "already aside"; return 0; fi
  mkdir -p "$(dirname "$2")" && chmod 700 "$(dirname "$2")" && rm -rf "$part" && mkdir -m 700 "$part" && copy_pki_files "$1" "$part" || return 1
  sync
  mv "$part" "$2" || return 1
  sync
  echo "copied $(find "$2" -type f | wc -l) files"
}
