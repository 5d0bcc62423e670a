# Prints the control plane's arguments from the journal, because k3s runs it all in one process.
# shellcheck shell=sh

started=$(systemctl show -p InvocationID --value k3s.service)
journalctl -q -o cat "_SYSTEMD_INVOCATION_ID=${started:-none}" 2>/dev/null | head -n 5000 |
  sed -n 's/.*msg="Running kube-\(apiserver\|controller-manager\|scheduler\) \(.*\)"$/\1 \2/p' |
  while read -r role args; do echo "== args $role"; printf '%s\n' "$args" | tr ' ' '\n'; done
