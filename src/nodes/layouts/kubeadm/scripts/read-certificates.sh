# Prints certificates without their keys. $1: the PKI folder, $2: the kubeconfigs' folder, $3: the kubelet's.
# shellcheck shell=sh

only() { sed -n '/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p'; }
show() { [ -r "$2" ] && echo "== $1 $2" && only < "$2"; }
for f in "$1"/*.crt; do show "$(basename "$f" .crt)" "$f"; done
for f in "$1"/etcd/*.crt; do show "etcd-$(basename "$f" .crt)" "$f"; done
for f in "$2"/*.conf; do
  [ -r "$f" ] || continue
  data=$(sed -n 's/^ *client-certificate-data: *//p' "$f" | head -n 1)
  [ -n "$data" ] && echo "== $(basename "$f") $f" && echo "$data" | base64 -d | only
done
show kubelet-client "$3/pki/kubelet-client-current.pem"
if [ -r "$3/pki/kubelet-server-current.pem" ]; then show kubelet-server "$3/pki/kubelet-server-current.pem"
else show kubelet-server "$3/pki/kubelet.crt"; fi
exit 0
