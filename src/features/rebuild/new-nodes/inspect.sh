# Prints a spare machine's name, id, addresses and free KiB, then a line for each sign that it is in use. $1 is the port of SSH.
# shellcheck shell=sh

set -e
hostname | tr '[:upper:]' '[:lower:]'
grep . /etc/machine-id
ip -o -4 address show scope global | awk '{ sub("/.*", "", $4); printf "%s ", $4 } END { print "" }'
awk '$1 == "MemAvailable:" { print $2 }' /proc/meminfo
for path in __FOLDER__ /etc/kubernetes/*.conf /etc/kubernetes/pki/* /etc/kubernetes/manifests/* /var/lib/kubelet/config.yaml /var/lib/kubelet/pods \
  /var/lib/etcd/member /var/lib/rancher/*/server /var/lib/rancher/*/agent/*.kubeconfig /etc/rancher/*/config.yaml; do
  [ ! -e "$path" ] || { echo "$path"; break; }
done
cat /proc/[0-9]*/comm 2>/dev/null | grep -xE 'etcd|kube-apiserver|k3s-.*|rke2|containerd-shim|conmon' | sort -u
listeners=$(ss -Hltn)
echo "$listeners" | awk -v own="$1" 'NF && $4 !~ /^(127\.|\[::1\])/ { sub(".*:", "", $4); if ($4 != own && $4 != 5355) print "tcp/" $4 }' | sort -u
# The seal would hang whatever uses these.
findmnt -rn -o TARGET -t nfs,nfs4,cifs,ceph || true
