# The commands of a kubeadm rebuild, as they appear in the written runbook. Each line `: NAME` begins a part.
# shellcheck shell=bash disable=SC2154

: empty
test ! -e /etc/kubernetes/kubelet.conf

: restore
node=$(hostname | tr '[:upper:]' '[:lower:]')
etcdutl snapshot restore "$SNAPSHOT" --data-dir /var/lib/etcd --name "$node" \
  --initial-cluster "$node=https://$NODE_ADDRESS:2380" --initial-advertise-peer-urls "https://$NODE_ADDRESS:2380" \
  --bump-revision 1000000000 --mark-compacted

# kubeadm starts etcd and then has to write to it, so the alarm is cleared meanwhile.
# Image pulls can take any time, so the loop tries for as long as its shell lives.
: disarm
etcdctl version
(until cd /etc/kubernetes/pki/etcd && etcdctl --endpoints https://127.0.0.1:2379 --cacert ca.crt \
  --cert healthcheck-client.crt --key healthcheck-client.key alarm disarm; do kill -0 $$ || break; sleep 1; done) >/dev/null 2>&1 &

: configure
chmod 600 /etc/kubernetes/rebuild.yaml
cat >>/etc/kubernetes/rebuild.yaml <<EOF
controlPlaneEndpoint: "$API_ADDRESS:6443"
---
apiVersion: __API__
kind: InitConfiguration
localAPIEndpoint: { advertiseAddress: "$NODE_ADDRESS" }
bootstrapTokens: [{ token: "$(cat "$JOIN_FILE")" }]
EOF

: init
kubeadm init --config /etc/kubernetes/rebuild.yaml --skip-phases=addon --skip-token-print \
  --ignore-preflight-errors=DirAvailable--var-lib-etcd

# An external etcd becomes a stacked one with a new authority, which the second control plane needs too.
: share
echo "certificateKey: \"$(sha256sum <"$JOIN_FILE" | cut -c1-64)\"" >>/etc/kubernetes/rebuild.yaml
kubeadm init phase upload-certs --config /etc/kubernetes/rebuild.yaml --upload-certs --skip-certificate-key-print

: proxy
new() { kubectl --kubeconfig /etc/kubernetes/admin.conf --server "https://${API_ADDRESS:?}:6443" "$@"; }
proxy=$(new -n kube-system get configmap kube-proxy --ignore-not-found -o yaml)
if [ -n "$proxy" ]; then
  printf '%s\n' "$proxy" | sed -E "s#server: https://[]A-Za-z0-9.:[-]+#server: https://$API_ADDRESS:6443#" | new replace -f -
  new -n kube-system delete pods -l k8s-app=kube-proxy --field-selector "spec.nodeName=$(hostname | tr '[:upper:]' '[:lower:]')" --wait=false
fi

: discover
hash=$(openssl x509 -pubkey -noout -in "$authority" | openssl pkey -pubin -outform der | sha256sum | cut -c1-64)
install -D -m 600 /dev/null /etc/kubernetes/rebuild.yaml
cat >/etc/kubernetes/rebuild.yaml <<EOF
apiVersion: __API__
kind: JoinConfiguration
discovery:
  bootstrapToken: { apiServerEndpoint: "$API_ADDRESS:6443", token: "$(cat "$JOIN_FILE")", caCertHashes: ["sha256:$hash"] }
EOF

: second
echo "controlPlane: { localAPIEndpoint: { advertiseAddress: $NODE_ADDRESS } }" >>/etc/kubernetes/rebuild.yaml

: fetch
cat >>/etc/kubernetes/rebuild.yaml <<EOF
controlPlane:
  localAPIEndpoint: { advertiseAddress: $NODE_ADDRESS }
  certificateKey: "$(sha256sum <"$JOIN_FILE" | cut -c1-64)"
EOF

: join
kubeadm join --config /etc/kubernetes/rebuild.yaml
