# Prints the input files that the flags of process $1 name, and that are gone.
# shellcheck shell=sh

cat "/proc/$1/cmdline" "/proc/$1/environ" 2>/dev/null | tr '\0' '\n' |
  grep -E '^(--[a-z-]*(file|config|certificate|key|authority)|ETCD_[A-Z_]*_FILE)=/' |
  grep -v '^--log-file=' | sed 's/^[^=]*=//' | sort -u |
  while IFS= read -r path; do
    # A pod keeps a mounted file that was deleted on its machine, until it starts again.
    if grep -qsF "$path//deleted $path " "/proc/$1/mountinfo"; then root=; else root=/proc/$1/root; fi
    # An absolute link leads elsewhere from outside the process's root. The process may have ended.
    [ -e "$root$path" ] || [ -L "$root$path" ] || [ ! -d "/proc/$1/root/" ] || printf '%s\n' "$path"
  done
