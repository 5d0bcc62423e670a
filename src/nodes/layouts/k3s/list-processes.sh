# Prints a line for each role that the k3s process plays. Part of scan.sh.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $state, $start.

for dir in /proc/[0-9]*; do
  name=
  { read -r name < "$dir/comm"; } 2>/dev/null
  case $name in k3s|k3s-server|k3s-agent) ;; *) continue ;; esac
  roles=
  while read -r line; do
    case $line in
    */k3s.service) roles="apiserver controller-manager scheduler kubelet" ;;
    */k3s-agent.service) roles=kubelet ;;
    esac
  done 2>/dev/null < "$dir/cgroup"
  case $roles in apiserver*) ! fd_has_etcd || roles="etcd $roles" ;; esac
  fd_stat "${dir#/proc/}"
  case $state in Z|X|'') continue ;; esac
  for role in $roles; do echo "p $role ${dir#/proc/} $start $state"; done
done
