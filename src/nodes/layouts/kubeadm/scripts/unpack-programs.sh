# Copies etcd's programs from the image $1 to the folder $2, and prints their names.
# shellcheck shell=sh

set -e
rm -rf "$2"
mkdir -p "$2/image"
ctr --namespace k8s.io images mount "$1" "$2/image" >/dev/null
trap 'ctr --namespace k8s.io images unmount "$2/image" >/dev/null' EXIT
for program in etcd etcdctl etcdutl; do
  for folder in usr/local/bin usr/bin bin; do
    [ ! -f "$2/image/$folder/$program" ] || { cp -L "$2/image/$folder/$program" "$2/$program"; echo "$program"; break; }
  done
done
