# Prints a line for each process of RKE2's control plane and for the kubelet. Part of scan.sh.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_data, $state, $start.

for dir in /proc/[0-9]*; do
  name=
  { read -r name < "$dir/comm"; } 2>/dev/null
  case $name in
  etcd|kubelet) role=$name ;;
  kube-apiserver|kube-scheduler) role=${name#kube-} ;;
  kube-controller) role=controller-manager ;;
  *) continue ;;
  esac
  [ "$dir/ns/net" -ef /proc/1/ns/net ] || continue
  if [ "$role" = etcd ]; then
    line=
    { read -r line < "$dir/cmdline"; } 2>/dev/null
    case $line in *--config-file="$fd_data"/etcd/config*) ;; *) continue ;; esac
  fi
  fd_stat "${dir#/proc/}"
  case $state in Z|X|'') ;; *) echo "p $role ${dir#/proc/} $start $state" ;; esac
done
