# Waits for a container's systemd, and makes $1 its resolver.
# shellcheck shell=sh

set -e
until systemctl is-system-running 2>/dev/null | grep -qE 'running|degraded'; do sleep 0.1; done
echo "nameserver $1" >/etc/resolv.conf
# Flannel and kube-proxy need it, and newer Docker no longer loads it.
modprobe br_netfilter 2>/dev/null || true
# A privileged container sees the host's disks, and a storage operator would format the empty ones.
find /dev -xdev -type b -delete
