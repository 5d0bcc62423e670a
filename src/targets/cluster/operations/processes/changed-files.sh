# Prints the settings files that process $1 read only when it started, and that changed since.
# $2: its unit, if any.
# shellcheck shell=sh

flags=$(fd_process_flags "$1") || exit 0
ticks=$(sed 's/.*) //' "/proc/$1/stat" | cut -d ' ' -f 20)
booted=$(sed -n 's/^btime //p' /proc/stat)
[ -n "$ticks" ] && [ -n "$booted" ] || exit 0
# Linux counts 100 ticks a second here. Both times are rounded down, hence the margin.
started=$((booted + ticks / 100 + 2))

# Certificates and kubeconfigs are left out, because a restart is how their renewal takes effect.
once='config|config-file|audit-policy-file|token-auth-file|[a-z-]*-webhook-config-file|(admission-control|egress-selector|tracing)-config-file'
printf '%s\n' "$flags" | fd_flag encryption-provider-config-automatic-reload | grep -qixE '1|t|true' ||
  once="$once|encryption-provider-config"

is_changed() { [ "$(stat -L -c %Y "$1" 2>/dev/null || echo 0)" -gt "$started" ]; }
printf '%s\n' "$flags" | grep -E "^--($once)=/" | sed 's/^[^=]*=//' | sort -u |
  while IFS= read -r path; do ! is_changed "$(fd_next_path "$1" "$path")" || printf '%s\n' "$path"; done

[ -n "$2" ] && fd_is_etcd "$1" || exit 0
# Stopping etcd reloads its unit, so an edit of that would take effect too.
{
  fd_environment_files "$2"
  systemctl show -p FragmentPath -p DropInPaths --value "$2" | tr ' ' '\n'
} | grep -v '/firedrill-[^/]*$' | while IFS= read -r path; do ! is_changed "$path" || printf '%s\n' "$path"; done
