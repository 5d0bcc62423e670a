// The privileged pods that Firedrill reaches nodes by where there is no SSH.

export const NODE_POD_PREFIX = "firedrill-node-";

export const NODE_POD_DEFAULTS = { namespace: "firedrill-nodes", image: "docker.io/library/busybox:1.37", maxPods: 20 } as const;

export const NAMESPACE_NAME: RegExp = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** Stands in for a node's name where the control plane's machines are hidden. No node can have this name. */
export const HIDDEN_CONTROL_PLANE = "(control plane)";

/** Drills neither count nor evict these pods. */
export function isNodePod(name: string): boolean {
  return name.startsWith(NODE_POD_PREFIX);
}
