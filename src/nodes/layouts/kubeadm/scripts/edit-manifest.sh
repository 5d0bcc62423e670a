# Replaces the manifest $1 with the file $2, and keeps the original.
# shellcheck shell=sh

edit_manifest() {
  (umask 077 && mkdir -p __ORIGINAL__) || return 1
  if [ ! -e "__ORIGINAL__/$1" ]; then
    if [ -e "__HELD__/$1" ]; then mv "__HELD__/$1" "__ORIGINAL__/$1" || return 1
    else mv "__MANIFESTS__/$1" "__ORIGINAL__/$1" || return 1
    fi
  fi
  rm -f "__HELD__/$1"
  mv -f "$2" "__MANIFESTS__/$1"
}
