# Shell functions that seal a kind node, and test the seal. The filter lives inside the node. It lets
# out replies, packets for the cluster's other nodes, listed addresses, and containerd's image pulls.
# shellcheck shell=sh

set -e
mkdir -p __FOLDER__
cd __FOLDER__
units=/etc/systemd/system

# Loads the filter from the files that `seal` wrote. Sets keep their elements.
load() {
  own=$(sed -n 's/^ *\(pod\|service\)Subnet: *"\?\([^"]*\).*/\2/p' /kind/kubeadm.conf | tr , '\n' | sed -n 's/^[0-9.]*\/[0-9]*$/ip daddr & drop/p')
  nft -f - <<EOF
table inet firedrill_seal {
  set nodes { type ipv4_addr; }
  set nodes6 { type ipv6_addr; }
  set pulling { type inet_service; flags dynamic, timeout; timeout 10s; }
  set blocked { type ipv4_addr . inet_service; flags dynamic; size 256; }
  set recent { type ipv4_addr . inet_service; flags dynamic; size 256; }
  chain leaving {}
  chain lookups {}
  chain forward { type filter hook forward priority -10; }
  chain input { type filter hook input priority -10; }
  chain output { type filter hook output priority -10; }
}
flush table inet firedrill_seal
table inet firedrill_seal {
  chain forward { oifname "eth*" jump leaving; }
  chain input { iifname != "lo" ip daddr 127.0.0.11 jump lookups; }
  chain output {
    ip daddr 127.0.0.11 meta skgid __GROUP__ meta l4proto udp update @pulling { ct original proto-dst }
    ip daddr 127.0.0.11 meta skgid __GROUP__ accept
    ip daddr 127.0.0.11 jump lookups
    oifname "eth*" meta skgid __GROUP__ accept
    # Docker's resolver asks its upstream servers from here, as root.
    oifname "eth*" meta skuid 0 th dport @pulling accept
    oifname "eth*" jump leaving
  }
  chain lookups {
    ct direction reply accept
    $(cat lookups)
    reject
  }
  chain leaving {
    rt ip nexthop @nodes accept
    rt ip6 nexthop @nodes6 accept
    ct state established,related accept
    icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert, mld2-listener-report } accept
    $(cat allowed)
    ct state invalid drop
    $own
    meta l4proto { tcp, udp } add @blocked { ip daddr . th dport }
    meta l4proto { tcp, udp } add @recent { ip daddr . th dport }
    meta l4proto tcp reject with tcp reset
    reject
  }
}
$(print_nodes)
EOF
}

print_nodes() {
  printf 'flush set inet firedrill_seal %s\n' nodes nodes6
  cat node-* | sed 's/.*:.*/nodes6 { & }/; s/^[0-9.]*$/nodes { & }/; s/^/add element inet firedrill_seal /'
}

# Follows a node that Docker gives another address at its restart. A stopped node keeps its last one.
follow_nodes() {
  while sleep 5; do
    for file in node-*; do
      now=$(for family in v4 v6; do getent "ahosts$family" "${file#node-}."; done | awk '$2 == "STREAM" && $1 !~ /^::ffff/ { print $1 }')
      [ -n "$now" ] && [ "$now" != "$(cat "$file")" ] || continue
      echo "$now" >"$file"
      print_nodes | nft -f -
    done
  done
}

# $1 and $2 are the rules for listed addresses and names. The others are the nodes, each as NAME=ADDRESS.
seal() {
  echo "$1" >allowed
  echo "$2" >lookups
  shift 2
  for node; do [ -e "node-${node%=*}" ] || echo "${node#*=}" >"node-${node%=*}"; done
  load
}

# Gives containerd a group of its own, which tells its pulls from the pods on the node's network with
# either version of cgroups. It must precede the first pod, whose shim would refuse another group.
set_group() {
  echo 'firedrill-pulls:x:__GROUP__:' >>/etc/group
  mkdir -p $units/containerd.service.d
  printf '[Service]\nGroup=__GROUP__\n' >$units/containerd.service.d/firedrill-group.conf
  until systemctl daemon-reload 2>/dev/null; do sleep 0.1; done
  systemctl restart containerd
}

# From here on, containerd doesn't start without the seal. $1 is the text of these functions.
keep_seal() {
  grep -q '^Gid:.__GROUP__' "/proc/$(systemctl show --value --property MainPID containerd)/status" || { echo 'containerd lacks its group' >&2 && exit 1; }
  printf '%s\n"$@"\n' "$1" >seal.sh
  printf '[Service]\nExecStart=/bin/sh __FOLDER__/seal.sh follow_nodes\nRestart=always\n' >$units/firedrill-seal.service
  printf '[Unit]\nWants=firedrill-seal.service\n[Service]\nExecStartPre=/bin/sh __FOLDER__/seal.sh load\n' >$units/containerd.service.d/firedrill-seal.conf
  systemctl daemon-reload
  systemctl restart firedrill-seal
}

as_containerd() { setpriv --regid __GROUP__ --clear-groups "$@"; }

print_addresses() { as_containerd getent ahostsv4 "$1" | awk '$2 == "STREAM" { print $1 }'; }

print_search_domains() { awk '$1 == "search" { for (i = 2; i <= NF; i++) print $i }' /etc/resolv.conf; }

# Calls the listener at address $1 by TCP and UDP, and looks up its name $2. It does that from the
# node's network and from one like a pod's. Each call sends the word $3, and each lookup prints it.
call_listener() {
  # shellcheck disable=SC2016 # bash expands its own arguments.
  call='for way in udp tcp; do timeout 5 bash -c "echo $2-$way >/dev/$way/$0/9"; done; timeout 5 getent ahostsv4 "$1." >/dev/null && echo "$2-dns"; true'
  ip netns add firedrill-pod
  trap 'ip link delete firedrill-pod; ip netns delete firedrill-pod; nft delete table ip firedrill_pod' EXIT
  ip link add firedrill-pod type veth peer name eth0 netns firedrill-pod
  ip address add 198.18.0.5/30 dev firedrill-pod
  ip link set firedrill-pod up
  for change in 'address add 198.18.0.6/30 dev eth0' 'link set eth0 up' 'route add default via 198.18.0.5'; do echo "$change"; done | ip -netns firedrill-pod -batch -
  nft 'table ip firedrill_pod { chain out { type nat hook postrouting priority 99; ip saddr 198.18.0.6 masquerade; }; }'
  bash -c "$call" "$1" "$2" "$3-host" 2>/dev/null
  ip netns exec firedrill-pod bash -c "$call" "$1" "$2" "$3-pod" 2>/dev/null
  as_containerd bash -c "$call" "$1" "$2" "$3-pull" 2>/dev/null
}

# $1 is the set: `blocked` lasts, and `recent` is emptied before each run of a CronJob.
forget_blocked() { nft flush set inet firedrill_seal "$1"; }

print_blocked() {
  listed=$(nft list set inet firedrill_seal "$1")
  echo "$listed" | tr -d '\n\t' | grep -oE '[0-9.]+ \. [0-9]+' | sed 's/ \. /:/'
}
