# `RebuildProcedures.nodeFunctions` for kubeadm.
# shellcheck shell=sh

print_version() { command -v kubelet >/dev/null && command -v kubectl >/dev/null && kubeadm version -o short; }

# An API server in a pod's own network belongs to a workload. Any process may end while it is read.
print_api_server() {
  grep -lsx kube-apiserver /proc/[0-9]*/comm | while read -r file; do
    process=${file%/comm}
    [ "$(readlink "$process/ns/net")" = "$(readlink /proc/self/ns/net)" ] || continue
    words=$(tr '\0' '\n' <"$process/cmdline") || continue
    printf '%s\n' "$process/root" "$words"
    break
  done
}

load_images() { systemctl start containerd && gzip -dcf "$1" | ctr -n k8s.io images import - >/dev/null; }

use_mirror() {
  url=$1
  shift
  for registry in _default "$@"; do
    mkdir -p "/etc/containerd/certs.d/$registry"
    file=/etc/containerd/certs.d/$registry/hosts.toml
    [ -e "$file" ] || printf '[host."%s"]\n  capabilities = ["pull", "resolve"]\n' "$url" >"$file"
  done
}

# Flags override the cluster's kubelet settings, so a runbook for real machines works here unchanged.
fit_container() {
  version=$1 repository=$2 system=${3:-} pinned=${4:-}
  flags='--runtime-cgroups=/system.slice/containerd.service --cgroup-root=/kubelet --cgroup-driver=systemd --fail-swap-on=false'
  flags="$flags --eviction-hard= --image-gc-high-threshold=100 --resolv-conf=/etc/resolv.conf --protect-kernel-defaults=false"
  flags="$flags --enforce-node-allocatable=pods --kube-reserved= --system-reserved= --reserved-cpus= --cpu-manager-policy=none"
  flags="$flags --memory-manager-policy=None --kubelet-cgroups= --tls-cert-file= --tls-private-key-file="
  [ "$(echo "$version" | cut -d. -f2)" -lt 35 ] || flags="$flags --fail-cgroupv1=false"
  echo "KUBELET_EXTRA_ARGS=$flags" >/etc/default/kubelet
  wanted=$(kubeadm config images list --kubernetes-version "$version" --image-repository "$repository")
  real=$(command -v kubeadm)
  # shellcheck disable=SC2016 # The wrapper expands its own arguments.
  printf '#!/bin/sh\ncase "$1 $2" in *" phase") ;; init* | join*) set -- "$@" %s ;; esac\nexec %s "$@"\n' \
    --ignore-preflight-errors=__CHECKS__ "$real" >/usr/local/sbin/kubeadm
  chmod 755 /usr/local/sbin/kubeadm
  if [ -d /etc/containerd/certs.d/_default ] && ! grep -q 'cri"\.registry' /etc/containerd/config.toml; then
    printf '\n[plugins."io.containerd.grpc.v1.cri".registry]\n  config_path = "/etc/containerd/certs.d"\n' >>/etc/containerd/config.toml
    systemctl stop containerd
  fi
  systemctl start containerd
  own=$(ctr -n k8s.io images ls -q)
  # An archive loses the digest of NAME:TAG@DIGEST.
  for image in $(echo "$pinned" | grep -E ':[^/]+@'); do
    found=$(echo "$own" | grep -m 1 -xF -e "${image%@*}" -e "docker.io/${image%@*}" -e "docker.io/library/${image%@*}") || continue
    ! ctr -n k8s.io images tag "$found" "${found%:*}@${image#*@}" >/dev/null 2>&1 || echo "$image"
  done
  for image in $(printf '%s\n' "$wanted" "$system" | sort -u | grep -E '/(kube-[a-z-]+|etcd|coredns|pause):[^@]*$' | grep -vxF "$own"); do
    name=${image##*/}
    found=$(echo "$own" | grep -m 1 "^registry.k8s.io.*/${name%:*}:") || continue
    ctr -n k8s.io images tag "$found" "$image" >/dev/null
    case $name in pause:*) ;; *) echo "$image" ;; esac
  done
}

# kube-proxy can't raise the kernel's connection limit from inside a container, and exits if it tries.
fit_cluster() {
  export KUBECONFIG=/etc/kubernetes/admin.conf
  old=$(kubectl -n kube-system get configmap kube-proxy --ignore-not-found -o yaml)
  new=$(printf '%s\n' "$old" | sed -E 's/maxPerCore: (null|[0-9]+)/maxPerCore: 0/')
  [ "$old" != "$new" ] || return 0
  printf '%s\n' "$new" | kubectl replace -f -
  kubectl -n kube-system delete pods -l k8s-app=kube-proxy --wait=false
}

# Without its kubeconfigs and manifests, kubeadm doesn't wait for the cluster.
stop_cluster() {
  systemctl stop kubelet
  rm -f /etc/kubernetes/*.conf /etc/kubernetes/manifests/*.yaml
  timeout 90 kubeadm reset phase cleanup-node
}
