# Deletes the copy of the certificates in $2.
# shellcheck shell=sh

discard_pki() {
  if [ -d "$2" ]; then did=removed; else did="nothing: nothing was aside"; fi
  rm -rf "$2" "$(dirname "$2")/.part-$(basename "$2")" "$(dirname "$2")/.gone-$(basename "$2")" "$(dirname "$2")/.renewal" || return 1
  echo "$did"
}
