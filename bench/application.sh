#!/usr/bin/env bash
# The peer of suites/application: the same cluster, chart and faults, with no request sent and
# nothing recorded.
#   application.sh CONFIG CHART IMAGE RESTART_S CRASH_S CUT_S DRAIN_S
set -euo pipefail
config=$1 chart=$2 image=$3
name=bench-$$
worker=$name-worker
KUBECONFIG=$(mktemp)
export KUBECONFIG
trap 'kind delete cluster --name "$name"; rm -f "$KUBECONFIG"' EXIT

# hold SECONDS COMMAND...: injects a fault, and returns once it is that old.
hold() {
	sleep "$1" &
	"${@:2}"
	wait
}
healthy() {
	kubectl wait --for=condition=Ready --timeout=5m nodes --all
	kubectl rollout status --timeout=5m deployments
}
restart() { kubectl rollout restart deployments && healthy; }
crash() { docker exec "$worker" pkill -KILL -f /app/server.mjs; }
cut() { docker exec "$worker" sh -c "iptables $1 INPUT -i eth0 -j DROP; iptables $1 FORWARD -j DROP"; }

kind create cluster --name "$name" --config "$config" ${FIREDRILL_KIND_IMAGE:+--image "$FIREDRILL_KIND_IMAGE"}
kind load docker-image --name "$name" "$image"
kubectl wait --for=condition=Ready --timeout=5m nodes --all
helm install --wait shop "$chart"

hold "$4" restart
hold "$5" crash
healthy
hold "$6" cut -I
cut -D
healthy
hold "$7" kubectl drain --ignore-daemonsets "$worker"
kubectl uncordon "$worker"
healthy
