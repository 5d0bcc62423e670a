import { findCondition, type Node } from "./objects.ts";

/** Whether the node's Ready condition is True. Unknown (no heartbeat) is not ready. */
export function isNodeReady(node: Node): boolean {
  return findCondition(node, "Ready")?.status === "True";
}

/** Whether the node has no real kubelet, as with KWOK or a virtual kubelet. */
export function isSimulated({
  metadata: { annotations = {}, labels = {} },
  status,
}: Node): boolean {
  return (
    "kwok.x-k8s.io/node" in annotations ||
    ["kwok", "virtual-kubelet"].includes(labels["type"] ?? "") ||
    /^(kwok|fake)/.test(status?.nodeInfo?.kubeletVersion ?? "")
  );
}
