import type { NodeAccess, NodeTools } from "./node-access.ts";

/**
 * With "own" as $1, nft wherever it works: a table of our own is out of reach for firewalld and Calico, which flush and reorder the rules of iptables.
 * Otherwise kube-proxy's table tells that it speaks nft; else rules go through `iptables`, which on a kubeadm node is the same of its two kinds that
 * kube-proxy and the kubelet use. Whether the kernel has queues for packets is tried in a network namespace that ends with the command.
 */
const FIND = `has() { command -v "$1" >/dev/null 2>&1; }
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
  nft) printf '%s\n' "$nft_queue" | unshare -n nft -f - ;;
  *) false ;;
  esac >/dev/null 2>&1
}
if ! has unshare; then echo "lacks unshare"
elif queues "$filter"; then echo "hold $filter"
elif [ "$1 $filter" = "own nft" ] && has iptables && queues iptables; then echo "hold iptables"
else echo "lacks NFQUEUE in \${filter:-a packet filter}"
fi
exit 0`;

/** Asks a node which programs it has; `filter`: rules go where kube-proxy's are, or into a table of our own where there can be one. */
export async function findTools(script: NodeAccess["script"], filter: "kube-proxy" | "own", signal: AbortSignal): Promise<NodeTools> {
  const { stdout } = await script(FIND, [filter], {}, signal);
  const lines = stdout.split("\n");
  const found = new Set(lines);
  return {
    systemd: found.has("systemd"),
    packetFilter: found.has("nft") ? "nft" : found.has("iptables") ? "iptables" : null,
    holdFilter: found.has("hold nft") ? "nft" : found.has("hold iptables") ? "iptables" : null,
    holdLacks: lines.flatMap((line) => (line.startsWith("lacks ") ? [line.slice("lacks ".length)] : [])),
    crictl: found.has("crictl"),
  };
}
