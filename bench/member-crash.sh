#!/usr/bin/env bash
# The peer of bench/experiment.ts. It keeps its data in the working folder.
set -eu
export ETCDCTL_ENDPOINTS=127.0.0.1:23791,127.0.0.1:23792,127.0.0.1:23793

start() {
	etcd --name "m$1" --data-dir "m$1" --log-level error \
		--{listen,advertise}-client-urls="http://127.0.0.1:2379$1" --{listen,initial-advertise}-peer-urls="http://127.0.0.1:2380$1" \
		--initial-cluster m1=http://127.0.0.1:23801,m2=http://127.0.0.1:23802,m3=http://127.0.0.1:23803 >/dev/null 2>&1 &
	echo $! >"pid$1"
	disown
}
retry() {
	for _ in {1..100}; do
		"$@" >/dev/null 2>&1 && return
		sleep 0.05
	done
	return 1
}

# A flag, because etcdctl 3.6 ignores the variable for a put, which would then outlast the hold by 2 s.
etcdctl() { command etcdctl --command-timeout=300ms "$@"; }

trap 'cat pid? | xargs kill -KILL; rm -rf m? pid?' EXIT
# New members that start together can wait seconds for each other, which would flatter Firedrill.
for n in 1 2 3; do
	start $n
	retry test -d "m$n/member/wal"
done
retry etcdctl endpoint health
leader=$(etcdctl endpoint status -w fields | awk '/"MemberID"/ { id = $3 } /"Leader"/ { leads = ($3 == id) } /"Endpoint"/ && leads { print substr($3, length($3) - 1, 1) }')
kill -KILL "$(<"pid$leader")"
# The hold, during which the first write that succeeds is timed.
sleep 3 &
retry etcdctl put probe 1
wait $!
start "$leader"
retry etcdctl endpoint health
