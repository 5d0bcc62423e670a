# Stops and starts a static pod by moving its manifest. Both directions are safe to repeat.
# shellcheck shell=sh

manifest_lost() {
  echo "there is no $1 in __MANIFESTS__, nor is one kept"
  return 3
}
hold_manifest() {
  (umask 077 && mkdir -p __HELD__) || return 1
  if [ -e "__ORIGINAL__/$1" ]; then
    rm -f "__MANIFESTS__/$1" && mv -f "__ORIGINAL__/$1" "__HELD__/$1" && echo "the original is held" || return 1
  elif [ -e "__MANIFESTS__/$1" ]; then
    mv -f "__MANIFESTS__/$1" "__HELD__/$1" && echo "moved away" || return 1
  elif [ -e "__HELD__/$1" ]; then
    echo "already held"
  else
    manifest_lost "$1"
  fi
}
release_manifest() {
  if [ -e "__ORIGINAL__/$1" ]; then
    mv -f "__ORIGINAL__/$1" "__MANIFESTS__/$1" && rm -f "__HELD__/$1" && echo "the original is back" || return 1
  elif [ -e "__MANIFESTS__/$1" ]; then
    rm -f "__HELD__/$1"
    echo "in place"
  elif [ -e "__HELD__/$1" ]; then
    mv -f "__HELD__/$1" "__MANIFESTS__/$1" && echo "moved back" || return 1
  else
    manifest_lost "$1" || return 3
  fi
  rmdir __HELD__ __ORIGINAL__ 2>/dev/null
  rmdir __BESIDE_MANIFESTS__ 2>/dev/null
  return 0
}
