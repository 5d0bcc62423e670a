# Prints the running containers in containerd's task folder $1, and their Kubernetes names.
# shellcheck shell=sh

cd "$1" 2>/dev/null || exit 2
for id in *; do
  pid=
  { read -r pid < "$id/init.pid"; } 2>/dev/null
  line=
  [ -n "$pid" ] && { read -r line < "/proc/$pid/stat"; } 2>/dev/null
  [ -n "$line" ] || continue
  # shellcheck disable=SC2086 # Word splitting is intended.
  set -- ${line##*) }
  [ "$1" != Z ] || continue
  mine=
  while read -r line; do
    case $line in *"$id"*) mine=yes ;; esac
  done 2>/dev/null < "/proc/$pid/cgroup"
  [ -z "$mine" ] || echo "c $id $pid ${20}"
done
# shellcheck disable=SC2035 # These names never start with a dash.
grep -o '"io\.kubernetes\.cri\.\(container-name\|sandbox-name\|sandbox-namespace\)" *: *"[^"]*"' */config.json /dev/null
true
