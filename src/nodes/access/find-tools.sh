# Prints which init system, packet filter and tools the node has.
# shellcheck shell=sh

has() { command -v "$1" >/dev/null 2>&1; }
[ -d /run/systemd/system ] && has systemctl && echo systemd
filter=
if has nft && [ "$1" = own ] && nft list tables >/dev/null 2>&1; then filter=nft
elif has nft && nft list table ip kube-proxy >/dev/null 2>&1; then filter=nft
elif has iptables; then filter=iptables
elif has nft; then filter=nft
fi
echo "$filter"
has crictl && echo crictl
has perl && perl -MPOSIX -MSocket -e 1 >/dev/null 2>&1 || echo "lacks perl"
nft_queue='table ip fd { chain c { type filter hook input priority -150; tcp dport 2380 queue num 64768 bypass; }; }'
queues() {
  case $1 in
  iptables) unshare -n iptables -w 10 -t mangle -A INPUT -p tcp -j NFQUEUE --queue-num 64768 --queue-bypass ;;
  nft) printf '%s
' "$nft_queue" | unshare -n nft -f - ;;
  *) false ;;
  esac >/dev/null 2>&1
}
if ! has unshare; then echo "lacks unshare"
elif queues "$filter"; then echo "hold $filter"
elif [ "$1 $filter" = "own nft" ] && has iptables && queues iptables; then echo "hold iptables"
else echo "lacks NFQUEUE in ${filter:-a packet filter}"
fi
exit 0
