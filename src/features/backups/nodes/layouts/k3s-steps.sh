# The commands of a k3s rebuild, as they appear in the written runbook. Each line `: NAME` begins a part.
# shellcheck shell=bash

: empty
test ! -e /var/lib/rancher/k3s/agent/kubelet.kubeconfig

: address
echo "node-ip: $NODE_ADDRESS" >>__CONFIG__

# A restore ignores token-file. Some versions log their success as fatal, and exit with 1.
: restore
log=$(K3S_TOKEN=$(cat /etc/rancher/k3s/token) k3s server --cluster-reset --cluster-reset-restore-path="$SNAPSHOT" --etcd-s3=false 2>&1) || true
grep 'membership has been reset' <<<"$log" || { tail -n 20 <<<"$log"; false; }
systemctl start k3s

: agent
mkdir -p /etc/systemd/system/k3s.service.d
printf '[Service]\nExecStart=\nExecStart=%s agent --config __CONFIG__\n' "$(command -v k3s)" >/etc/systemd/system/k3s.service.d/agent.conf
systemctl daemon-reload

# A server that meets a busy etcd exits, and systemd starts it again.
: join
echo "server: https://$API_ADDRESS:6443" >>__CONFIG__
systemctl start k3s || timeout 120 sh -c 'until systemctl is-active -q k3s; do sleep 2; done'
