import { readScript } from "../../system/read-script.ts";
import type { NodeAccess, NodeTools } from "./node-access.ts";

/**
 * With "own" as $1, nft wherever it works: a table of our own is out of reach for firewalld and Calico, which flush and reorder the rules of iptables.
 * Otherwise kube-proxy's table tells that it speaks nft; else rules go through `iptables`, which on a kubeadm node is the same of its two kinds that
 * kube-proxy and the kubelet use. Whether the kernel has queues for packets is tried in a network namespace that ends with the command.
 */
const FIND = readScript(import.meta.url, "find-tools.sh");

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
