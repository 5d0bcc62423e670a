# Prints the error that a part of the control plane last exited with, since the installer only reports that it waited in vain.
# shellcheck shell=sh

{
  journalctl -q -o cat -n 200 -u kubelet -u k3s
  tail -q -n 3 /var/log/pods/kube-system_kube-apiserver-*/*/*.log /var/log/pods/kube-system_etcd-*/*/*.log
} 2>/dev/null | grep -E '"command failed"|(^| F )Error: |level=fatal|"level":"fatal"|failed calling webhook' | grep -v /var/lib/kubelet/config.yaml |
  tail -n 1 | sed 's/.*"command failed" err=//'
