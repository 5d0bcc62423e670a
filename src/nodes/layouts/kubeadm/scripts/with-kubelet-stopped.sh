# Runs a command while the kubelet is stopped.
# shellcheck shell=sh

with_kubelet_anew() {
  systemctl stop kubelet
  # Print only at the end: if the connection is gone, SIGPIPE would end this shell with the kubelet stopped.
  said=$("$@")
  how=$?
  systemctl start kubelet
  [ -z "$said" ] || echo "$said"
  return "$how"
}
