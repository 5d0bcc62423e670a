# Prints the API server's port and its etcd, as a manifest would list them.
# shellcheck shell=sh

db=__DATA_DIR__/server/db
# Later files overrule earlier ones, and the command line overrules them all.
configured_port() {
  {
    for file in /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*; do
      case $file in *.yaml|*.yml) cat "$file" 2>/dev/null; echo ;; esac
    done | sed -n 's/^["'\'']*https-listen-port["'\'']*:[^0-9#]*\([0-9][0-9]*\).*/\1/p'
    fd_unit_command k3s.service 2>/dev/null | fd_split_flags | fd_flag https-listen-port
  } | tail -n 1
}
# A reset writes the port of a temporary load balancer into k3s.yaml, and it stays there until the
# server has started again.
port=
if [ ! -e "$db/reset-flag" ] && [ "$(systemctl is-active k3s.service 2>/dev/null)" = active ]; then
  port=$(sed -n 's/^ *server: .*:\([0-9]*\)$/\1/p' /etc/rancher/k3s/k3s.yaml 2>/dev/null | head -n 1)
fi
echo "== manifest apiserver"
if [ -e /etc/rancher/k3s/k3s.yaml ]; then
  port=${port:-$(configured_port)}
  echo "  - --secure-port=${port:-6443}"
fi
for member in "$db/etcd/member" "$db"/.fd-*/member; do
  [ -d "$member" ] || continue
  echo "  - --etcd-servers=https://127.0.0.1:2379"
  break
done
