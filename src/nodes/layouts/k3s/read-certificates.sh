# Prints the certificates under the data folder $1, without their keys. $2 names the API server's.
# shellcheck shell=sh

tls=$1/server/tls
only() { sed -n '/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p'; }
show() { [ -r "$2" ] && echo "== $1 $2" && only < "$2"; }
for f in "$tls"/*.crt "$tls"/*/*.crt; do
  name=${f#"$tls/"}
  case $name in
  *.nochain.crt|temporary-certs/*) continue ;;
  serving-kube-apiserver.crt) name=$2 ;;
  client-kube-apiserver.crt) name=apiserver-kubelet-client ;;
  client-auth-proxy.crt) name=front-proxy-client ;;
  etcd/server-client.crt) name=etcd-server ;;
  etcd/peer-server-client.crt) name=etcd-peer ;;
  etcd/client.crt) name=apiserver-etcd-client ;;
  etcd/*) name=etcd-${name#*/} ;;
  esac
  name=${name##*/}
  show "${name%.crt}" "$f"
done
if [ -r "$tls/dynamic-cert.json" ]; then
  echo "== supervisor $tls/dynamic-cert.json"
  sed -n 's/.*"tls.crt": *"\([^"]*\)".*/\1/p' "$tls/dynamic-cert.json" | base64 -d | only
fi
show kubelet-client "$1/agent/client-kubelet.crt"
show kubelet-server "$1/agent/serving-kubelet.crt"
exit 0
