# Copies kubeadm's certificates and kubeconfigs from $1 to $2.
# shellcheck shell=sh

copy_pki_files() {
  mkdir -m 700 "$2/pki" && cp -a "$1/pki/." "$2/pki/" || return 1
  for f in "$1"/*.conf; do
    if [ -f "$f" ]; then cp -a "$f" "$2/" || return 1; fi
  done
}
