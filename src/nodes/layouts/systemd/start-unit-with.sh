# Starts the held etcd unit $1 with other settings. Needs flags.sh and service-functions.sh.
# shellcheck shell=sh

start_unit_with() {
  fd_name=$1 fd_units=__UNITS__/$1.d
  shift
  fd_command=$(systemctl show -p ExecStart --value "$fd_name" | sed -n 's/.*argv\[\]=\(.*\) ; ignore_errors=.*/\1/p')
  [ -z "$(fd_etcd_unit_flags "$fd_name" | fd_flag config-file)" ] || { echo "$fd_name reads its settings from a file"; return 1; }
  fd_edited=$fd_command
  for fd_each in "$@"; do
    fd_flag=" --?${fd_each%%=*}[= ][^ ]+"
    if printf %s "$fd_edited" | grep -qE "$fd_flag"; then fd_edited=$(printf %s "$fd_edited" | sed -E "s|$fd_flag| --$fd_each|")
    else printf 'ETCD_%s="%s"\n' "$(echo "${fd_each%%=*}" | tr a-z- A-Z_)" "${fd_each#*=}"
    fi
  done > "$fd_units/__EDITED_ENVIRONMENT__" || return 1
  {
    printf '[Service]\nEnvironmentFile=%s\n' "$fd_units/__EDITED_ENVIRONMENT__"
    [ "$fd_edited" = "$fd_command" ] || printf 'ExecStart=\nExecStart=%s\n' "$fd_edited"
  } > "$fd_units/__EDITED_FILE__" && edit_unit "$fd_name"
}
