# Prints the files that process $1 needs to start again, and that are gone. $2: its unit, if any.
# shellcheck shell=sh

# --tls-sni-cert-key has the form CERT,KEY:NAMES.
fd_process_flags "$1" | grep -E '^--[a-z-]*(file|config|certificate|key|authority)=/' | grep -v '^--log-file=' |
  sed -e '/^--tls-sni-cert-key=/{s/:.*//;s/,/\n/;}' -e 's/^[^=]*=//' | sort -u |
  while IFS= read -r path; do
    next=$(fd_next_path "$1" "$path")
    # An absolute link leads elsewhere from outside the process's root. The process may have ended.
    [ -e "$next" ] || [ -L "$next" ] || [ ! -d "/proc/$1/root/" ] || printf '%s\n' "$path"
  done

[ -n "$2" ] && fd_is_etcd "$1" || exit 0
# An optional environment file counts if etcd would start without a variable that it has now.
ignored=no
for name in $(tr '\000' '\n' <"/proc/$1/environ" | grep -oE '^ETCD_[A-Z0-9_]+='); do
  case ${environment=$(fd_unit_environment "$2")} in *"$name"*) ;; *) ignored= ;; esac
done
fd_environment_files "$2" "$ignored" | while IFS= read -r path; do [ -e "$path" ] || printf '%s\n' "$path"; done
