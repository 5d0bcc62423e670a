# Prints the settings files that process $1 read only when it started, and that may have changed since:
# `differs FILE` if its content did, and `newer FILE` if only its time is known. `old SECONDS` is a
# time before that start. $2: its unit, if any. $3: its manifest, if RKE2 wrote it.
# shellcheck shell=sh

flags=$(fd_process_flags "$1") || exit 0
ticks=$(sed 's/.*) //' "/proc/$1/stat" | cut -d ' ' -f 20)
booted=$(sed -n 's/^btime //p' /proc/stat)
[ -n "$ticks" ] && [ -n "$booted" ] || exit 0
# Linux counts 100 ticks a second here. Both times are rounded down, hence the margin.
started=$((booted + ticks / 100 + 2))
echo "old $((started - 60))"
environment=$(tr '\000' '\n' 2>/dev/null <"/proc/$1/environ")

# Variables may hold secrets, so they are never a program's arguments.
nl=$(printf '\n.'); nl=${nl%.}
has_line() { case $nl$1$nl in *"$nl$2$nl"*) ;; *) return 1 ;; esac; }
is_newer() { [ "$(stat -L -c %Y "$1" 2>/dev/null || echo 0)" -gt "$started" ]; }

# RKE2 rewrites files at each start of its service, and gives a pod the digest of those that it mounts.
hashed=$(sed -n '/- mountPath: /{s/.*mountPath: //;h;n;/name: file[0-9]/{g;p;};}' "${3:-/dev/null}" 2>/dev/null)
digest=$(printf '%s\n' "$hashed" | while IFS= read -r path; do cat "$path"; done 2>/dev/null | sha256sum 2>/dev/null)
has_line "$environment" "FILE_HASH=${digest%% *}" || hashed=

# Certificates and kubeconfigs are left out, because a restart is how their renewal takes effect.
once='config|config-file|audit-policy-file|token-auth-file|[a-z-]*-webhook-config-file|(admission-control|egress-selector|tracing)-config-file'
printf '%s\n' "$flags" | fd_flag encryption-provider-config-automatic-reload | grep -qixE '1|t|true' ||
  once="$once|encryption-provider-config"

printf '%s\n' "$flags" | grep -E "^--($once)=/" | sed 's/^[^=]*=//' | sort -u |
  while IFS= read -r path; do
    ! has_line "$hashed" "$path" || continue
    next=$(fd_next_path "$1" "$path")
    held=/proc/$1/root$path
    # A pod still holds a mounted file that was replaced, so the two can be compared.
    if [ "$next" != "$held" ] && ! is_newer "$held"; then
      cmp -s "$held" "$next" 2>/dev/null
      case $? in
      0) continue ;;
      1) printf 'differs %s\n' "$path"; continue ;;
      esac
    fi
    ! is_newer "$next" || printf 'newer %s\n' "$path"
  done

[ -n "$2" ] && fd_is_etcd "$1" || exit 0

# Whether the unit $1 would give etcd the variables and flags that it runs with.
has_same_settings() {
  [ "$(fd_etcd_unit_flags "$1" | grep . | sort -u)" = "$(printf '%s\n' "$flags" | grep . | sort -u)" ] &&
    fd_unit_environment "$1" | grep -E '^[^#;]' |
    (while IFS= read -r line; do has_line "$environment" "$line" || exit 1; done)
}

# Stopping etcd reloads its unit, so an edit of that would take effect too.
{
  has_same_settings "$2" || fd_environment_files "$2"
  systemctl show -p FragmentPath -p DropInPaths --value "$2" | tr ' ' '\n'
} | grep -v '/firedrill-[^/]*$' | while IFS= read -r path; do ! is_newer "$path" || printf 'newer %s\n' "$path"; done
