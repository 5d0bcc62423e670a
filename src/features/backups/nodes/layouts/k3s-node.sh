# `RebuildProcedures.nodeFunctions` for k3s.
# shellcheck shell=sh

print_version() { systemctl cat k3s.service >/dev/null && k3s --version | awk 'NR == 1 { print $3 }'; }

# The API server is part of k3s, which records its flags in the Node.
print_api_server() { echo /; }

# k3s imports these when it starts.
load_images() {
  mkdir -p /var/lib/rancher/k3s/agent/images
  tar -tf "$1" >/dev/null && gzip -dcf "$1" >"$(mktemp /var/lib/rancher/k3s/agent/images/firedrill-XXXXXX.tar)"
}

add_setting() {
  for folder in /etc/rancher/k3s/config.yaml.d /etc/rancher/k3s/agent.yaml.d; do mkdir -p "$folder" && echo "$1" >>"$folder/zz-firedrill.yaml"; done
}

use_mirror() {
  add_setting 'private-registry: /etc/rancher/k3s/firedrill-mirror.yaml'
  printf 'mirrors: { "*": { endpoint: ["%s"] } }\n' "$1" >/etc/rancher/k3s/firedrill-mirror.yaml
}

fit_container() { [ "$(echo "$1" | cut -d. -f2)" -lt 35 ] || add_setting 'kubelet-arg+: [fail-cgroupv1=false]'; }
fit_cluster() { :; }

stop_cluster() {
  for unit in k3s k3s-agent; do
    systemctl kill --signal KILL "$unit"
    systemctl disable --now "$unit"
  done
}
