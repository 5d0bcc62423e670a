# Prints the control plane's processes ("p"), and which roles are in place ("m") or held down ("h"). Part of scan.sh.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $role, $fd_data, $state, $start.

for dir in /proc/[0-9]*; do
  name=
  { read -r name < "$dir/comm"; } 2>/dev/null
  case $name in
__ROLE_CASES__
  *) continue ;;
  esac
  [ "$dir/ns/net" -ef /proc/1/ns/net ] || continue
  if [ "$role" = etcd ]; then
    ours=
    if [ -n "$fd_service" ]; then
      while read -r line; do
        case $line in *"/$fd_service") ours=yes ;; esac
      done 2>/dev/null < "$dir/cgroup"
    else
      line=
      { read -r line < "$dir/cmdline"; } 2>/dev/null
      case $line in
      *--data-dir="$fd_data"--*|*--data-dir="$fd_data"|*--data-dir"$fd_data"--*|*--data-dir"$fd_data") ours=yes ;;
      esac
    fi
    [ -n "$ours" ] || continue
  fi
  fd_stat "${dir#/proc/}"
  case $state in
  Z|X|'') ;;
  *) echo "p $role ${dir#/proc/} $start $state" ;;
  esac
done
__LIST_MANIFESTS__
if [ -n "$fd_service" ]; then
  if [ -e "__SERVICE_DROP_INS__/__HELD_FILE__" ]; then echo "h etcd"; else echo "m etcd"; fi
fi
