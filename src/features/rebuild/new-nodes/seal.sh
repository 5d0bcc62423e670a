# Shell functions that seal a new node and test the seal. The filter sits on the network devices themselves, below routing, so it also stops raw
# sockets, macvlan pods, and ARP replies that would claim one of production's virtual addresses.
# shellcheck shell=sh

set -e
cd __FOLDER__

# $1 is the node's address. Prints the hardware address that it belongs to.
print_mac() { cat "/sys/class/net/$(ip -o -4 address show to "$1" | awk '{ print $2; exit }')/address"; }

# $1 holds rules for what may leave besides ARP. Calico's tunl0 is filtered where its outer packets leave.
seal() {
  own=$(ip -o -4 address show scope global | awk '{ sub("/.*", "", $4); print $4 }' | paste -sd,)
  devices=$(ip -o link show | awk -F': ' '$2 != "lo" && $2 !~ /^tunl0@/ { sub("@.*", "", $2); print "\"" $2 "\"" }' | paste -sd,)
  cat >seal.nft <<EOF
table netdev firedrill_seal
delete table netdev firedrill_seal
table netdev firedrill_seal {
  chain out {
    type filter hook egress devices = { $devices } priority 0; policy drop;
    arp saddr ip { $own } accept
    $1
  }
}
table inet firedrill_seal
delete table inet firedrill_seal
table inet firedrill_seal {
  counter dns {}
  set seen { typeof meta l4proto . th dport; flags dynamic; }
  chain witness {
    type filter hook prerouting priority -400;
    iifname { $devices } meta l4proto { tcp, udp } th dport { 7, 9 } add @seen { meta l4proto . th dport }
  }
  chain lookups {
    type filter hook output priority 0;
    ct status dnat accept
    oifname { $devices } meta l4proto { tcp, udp } th dport { 53, 853 } counter name dns reject
  }
}
EOF
  nft -f seal.nft
  nft list table netdev firedrill_seal >seal.loaded
}

# Lifts the seal unless `keep_seal` follows, in case it cuts the way in. The node holds no secret yet.
arm_unseal() { systemd-run -q --collect --unit firedrill-unseal --on-active 90 nft delete table netdev firedrill_seal; }

# From here on, no kubelet starts unless the seal is loaded, also after a reboot.
keep_seal() {
  systemctl stop firedrill-unseal.timer 2>/dev/null || true
  cat >reseal.sh <<'EOF'
cd __FOLDER__ || exit 1
for card in /sys/class/net/*; do [ ! -e "$card/device" ] || grep -qF "\"${card##*/}\"" seal.nft || { touch seal.broken; exit 1; }; done
[ "$(nft list table netdev firedrill_seal 2>&1)" = "$(cat seal.loaded)" ] || { touch seal.broken; nft -f seal.nft; }
EOF
  for unit in kubelet k3s k3s-agent; do
    mkdir -p "/etc/systemd/system/$unit.service.d"
    printf '[Service]\nExecStartPre=/bin/sh __FOLDER__/reseal.sh\n' >"/etc/systemd/system/$unit.service.d/firedrill-seal.conf"
  done
  systemctl daemon-reload
}

# Sends TCP and UDP to the node $1: to port 9 as a hostNetwork pod would, and to port 7 from a network namespace, as other pods would.
send_probes() {
  # shellcheck disable=SC2016 # bash expands its own arguments.
  send='echo >"/dev/udp/$0/$1"; timeout 0.2 bash -c ": >/dev/tcp/$0/$1"; true'
  echo 1 >/proc/sys/net/ipv4/ip_forward
  ip netns add firedrill
  trap 'ip link delete firedrill0; ip netns delete firedrill' EXIT
  ip link add firedrill0 type veth peer name eth0 netns firedrill
  printf 'address add 198.18.0.1/30 dev firedrill0\nlink set firedrill0 up\n' | ip -batch -
  printf 'address add 198.18.0.2/30 dev eth0\nlink set eth0 up\nroute add default via 198.18.0.1\n' | ip -netns firedrill -batch -
  nft 'table inet firedrill_seal { chain probe { type nat hook postrouting priority 100; ip saddr 198.18.0.2 masquerade; }; }'
  bash -c "$send" "$1" 9 2>/dev/null &
  ip netns exec firedrill bash -c "$send" "$1" 7 2>/dev/null
  wait
}

count_arrivals() { nft list set inet firedrill_seal seen | grep -oE '\. [79]\b' | wc -l; }

# Prints how many of a lookup's packets the seal stopped.
count_stopped_lookups() {
  nft reset counter inet firedrill_seal dns >/dev/null
  RES_OPTIONS='timeout:1 attempts:1' timeout 3 getent hosts "$(cat tag).example.com." >/dev/null || true
  nft list counter inet firedrill_seal dns | awk '$1 == "packets" { print $2 }'
}

check_seal() {
  sh reseal.sh || true
  [ -e seal.broken ] || echo intact
}
