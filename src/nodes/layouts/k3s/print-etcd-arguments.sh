# Prints the embedded etcd's configuration as flags.
# shellcheck shell=sh

for file in __DATA_DIR__/server/db/.fd-*/member/config __DATA_DIR__/server/db/etcd/config; do
  # These copies outlast their run, so the settings in use may have changed since.
  case $file in *-kept/member/config | *-restored/member/config) [ ! -d __DATA_DIR__/server/db/etcd/member ] || continue ;; esac
  [ -e "$file" ] && [ -d "${file%/*}/member" ] || continue
  fd_etcd_config <"$file"
  break
done
