# Prints the settings that the server's next start would use, as flags. Later ones win.
# The output holds the cluster's token, so it must not leave the node. Needs flags.sh.
# shellcheck shell=sh

print_config() {
  [ -r "$1" ] || return 0
  sed -e 's/^[[:space:]]*#.*//' -e 's/ #.*//' "$1" | tr -d "\r\"'" | awk '
    { sub(/^[ \t]+/, ""); sub(/[ \t,]+$/, "") }
    /^[a-z0-9-]+\+?:( |$)/ { key = $0; sub(/\+?:.*/, "", key); sub(/^[^:]*: */, "") }
    { sub(/^- +/, ""); sub(/^\[ */, ""); sub(/ *\]$/, "") }
    key != "" && $0 !~ /^(---|[{}])?$/ { print "--" key "=" $0 }'
}
command=$(fd_unit_command __SERVER_UNIT__)
if [ -n "$command" ] && [ -e __DATA_DIR__/server/token ]; then
  echo "== args server"
  flags=$(printf '%s\n' "$command" | sed -e 's/^-t$/--token/' -e 's/^-c$/--config/' | fd_split_flags)
  config=$(printf '%s\n' "$flags" | fd_flag config)
  config=${config:-/etc/rancher/__PROGRAM__/config.yaml}
  {
    echo "--token-file=__DATA_DIR__/server/token"
    fd_unit_environment __SERVER_UNIT__ | sed -n -e 's/^__PREFIX___TOKEN=/--token=/p' -e 's/^__PREFIX___TOKEN_FILE=/--token-file=/p' \
      -e 's/^__PREFIX___AGENT_TOKEN=/--agent-token=/p' -e 's/^__PREFIX___AGENT_TOKEN_FILE=/--agent-token-file=/p'
    for file in "$config" "$config".d/*.y*ml; do print_config "$file"; done
    printf '%s\n' "$flags"
  } | while read -r line; do
    case $line in
    --token-file=* | --agent-token-file=*) line="${line%%-file=*}=$(cat "${line#*=}")" ;;
    esac
    printf '%s\n' "$line"
  done
fi
