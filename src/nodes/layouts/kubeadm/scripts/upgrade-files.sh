# Lists the files that an upgrade changes, relative to the root $1.
# shellcheck shell=sh

things() {
  # shellcheck disable=SC2012,SC2035 # kubeadm gives these files plain names. These names never start with a dash.
  for f in /etc/kubernetes/pki __MANIFESTS__ $(cd "$1/etc/kubernetes" && ls -d *.conf | sed 's|^|/etc/kubernetes/|') \
    /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/instance-config.yaml \
    "$(command -v kubeadm)" "$(command -v kubelet)" "$(command -v kubectl)"; do
    if [ -n "$f" ] && [ -e "$1$f" ]; then echo "${f#/}"; fi
  done
}
