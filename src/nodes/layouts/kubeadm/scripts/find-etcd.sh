# Prints each etcd on this machine with its settings: processes, the static pod, and stopped units.
# shellcheck shell=sh

settings() { sed -nE 's/^--((__SETTINGS__)=)/a \1/p'; }
running=
for dir in /proc/[0-9]*; do
  name=
  { read -r name < "$dir/comm"; } 2>/dev/null
  [ "$name" = etcd ] && [ "$dir/ns/net" -ef /proc/1/ns/net ] || continue
  unit=none
  while read -r line; do
    case $line in
    *kubepods*) [ "$unit" != none ] || unit=pod ;;
    */containerd.service|*/docker.service|*/crio.service|*/ssh.service|*/sshd.service|*/user@*.service) ;;
    *.service) unit=${line##*/} ;;
    esac
  done 2>/dev/null < "$dir/cgroup"
  running="$running $unit "
  echo "== process $unit $(readlink "$dir/exe")"
  echo "w $(readlink "$dir/cwd")"
  fd_process_flags "${dir##*/}" | settings
done 2>/dev/null
# The last is for a manifest that a runbook has moved away.
for file in __ORIGINAL__/etcd.yaml __HELD__/etcd.yaml __MANIFESTS__/etcd.yaml __DAMAGE_COPIES__/*/manifests/etcd.yaml; do
  [ -e "$file" ] || continue
  echo "== manifest"
  sed -e 's/  *#.*//' -e '/^ *- /!s/.*/--/' -e 's/^ *- //' "$file" | tr -d "\"'" | fd_split_flags | settings
  sed 's/^/y /' "$file"; echo
  grep -ls '^  name: etcd$' __MANIFESTS__/* | sed -e '/\/etcd\.yaml$/d' -e 's/^/d /'
  break
done
if command -v systemctl >/dev/null; then
  { grep -lE '^ExecStart=([^ ]*/)?etcd( |$)' /etc/systemd/system/*.service /usr/local/lib/systemd/system/*.service /usr/lib/systemd/system/*.service \
    /lib/systemd/system/*.service
    # A unit that starts etcd through a script can only be recognized by Firedrill's drop-in.
    # shellcheck disable=SC2043 # The placeholder expands to a list or a glob.
    for file in __ALL_DROP_INS__/__HELD_FILE__; do [ ! -e "$file" ] || echo "${file%.d/*}"; done
  } 2>/dev/null | sed 's|.*/||' | sort -u | while read -r unit; do
    case $running in *" $unit "*) continue ;; esac
    state=$(systemctl is-enabled "$unit" 2>/dev/null)
    [ ! -e "__UNIT_DROP_INS__/__HELD_FILE__" ] || state=held
    program=$(fd_unit_command "$unit" | head -n 1)
    echo "== unit $unit $(command -v "$program" || echo "$program") ${state:-unknown}"
    folder=$(systemctl show -p WorkingDirectory --value "$unit")
    echo "w ${folder:-/}"
    fd_etcd_unit_flags "$unit" | settings
  done
fi
true
