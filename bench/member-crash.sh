#!/usr/bin/env bash
# The peer of bench/experiment.ts: member-crash.sh FOLDER STEP… Chaos Toolkit calls the same steps one by one.
set -eu
cd "$1"
shift
export ETCDCTL_ENDPOINTS=127.0.0.1:23791,127.0.0.1:23792,127.0.0.1:23793 ETCDCTL_COMMAND_TIMEOUT=300ms

# etcdctl 3.6 ignores that timeout for a put, so one that reaches the dead leader outlasts the hold by 2 s.
put=(etcdctl put)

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

for step; do
	case $step in
	up) for n in 1 2 3; do start $n; done ;;
	impatient) put=(env -u ETCDCTL_COMMAND_TIMEOUT etcdctl --command-timeout=300ms put) ;;
	healthy) retry etcdctl endpoint health ;;
	crash)
		leader=$(etcdctl endpoint status -w fields | awk '/"MemberID"/ { id = $3 } /"Leader"/ { leads = ($3 == id) } /"Endpoint"/ && leads { print substr($3, length($3) - 1, 1) }')
		echo "$leader" >victim
		kill -KILL "$(<"pid$leader")"
		# The hold, during which the first write that succeeds is timed.
		sleep 3 &
		retry "${put[@]}" probe 1
		wait $!
		;;
	restart) start "$(<victim)" ;;
	down) cat pid? | xargs kill -KILL && rm -rf m? pid? ;;
	esac
done
