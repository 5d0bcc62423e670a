# Checks that the folder $1 has all three programs, and prints kubeadm's version.
# shellcheck shell=sh

for name in kubeadm kubelet kubectl; do [ -x "$1/$name" ] || { echo "$1 on the node has no $name" >&2; exit 1; }; done
"$1/kubeadm" version -o short
