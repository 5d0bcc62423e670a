# Copies etcd's programs from the folder $1 to $2, and prints their names.
# shellcheck shell=sh

set -e
rm -rf "$2"
mkdir -p "$2"
for program in etcd etcdctl etcdutl; do
  [ ! -f "$1/$program" ] || { cp -L "$1/$program" "$2/$program"; echo "$program"; }
done
