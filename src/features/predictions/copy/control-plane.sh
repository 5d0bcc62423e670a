#!/bin/sh
# Runs the copy's three programs in the current folder, and ends them all when one ends.
#   ETCD SCHEDULER APISERVER [FLAG...]
etcd=$1 scheduler=$2
shift 2
run() {
	log=$1
	shift
	"$@" >"$log" 2>&1
	tail -n 3 "$log" >&2
	kill 0
}
run etcd.log "$etcd" --config-file=etcd.json &
until [ -S client:0 ]; do sleep 0.05; done
run apiserver.log "$@" &
# A scheduler that starts later has seen every object before it places the first pod.
until [ -e loaded ]; do sleep 0.05; done
run scheduler.log "$scheduler" --config=scheduler.json --secure-port=0
