# Prints the embedded etcd's configuration as flags.
# shellcheck shell=sh

for file in __DATA_DIR__/server/db/.fd-*/member/config __DATA_DIR__/server/db/etcd/config; do
  [ -e "$file" ] && [ -d "${file%/*}/member" ] || continue
  fd_etcd_config <"$file"
  break
done
