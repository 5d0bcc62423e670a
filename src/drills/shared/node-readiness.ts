// The cluster's view of a node that has stopped reporting.

import type { Proof, ReadContext } from "../../core/drill.ts";
import { findCondition, type Node } from "../../core/kube/objects.ts";
import type { Permission } from "../../core/kube/permission.ts";
import { recordField } from "../../core/records/recorded.ts";
import { say } from "../../text/say.ts";
import { requireKube } from "./kube/kube.ts";
import { unproved } from "./unproved.ts";

export type NodeReadiness = { readonly ready: string; readonly taints: readonly string[] };

/** The permission that `readNodeReadiness` needs. */
export const READ_NODE: Permission = {
  verbs: ["get"],
  on: "nodes",
  purpose: say`check that a node is no longer ready`,
};

const TAINTS: ReadonlySet<string> = new Set([
  "node.kubernetes.io/not-ready",
  "node.kubernetes.io/unreachable",
]);

/**
 * Twice the default node-monitor-grace-period of 50 s (40 s before 1.32), plus one monitor round.
 */
export const NOTICED_WITHIN_MS = 120_000;

/** Reads a node's Ready condition and its not-ready and unreachable taints. */
export async function readNodeReadiness(
  context: ReadContext,
  node: string,
): Promise<NodeReadiness> {
  const found = await requireKube(context).get<Node>("nodes", node, {}, context.signal);
  const taints = (found?.spec?.taints ?? []).filter(({ key }) => TAINTS.has(key));
  return {
    ready: found === null ? "gone" : (findCondition(found, "Ready")?.status ?? "missing"),
    taints: taints.map(({ key, effect }) => `${key}:${effect}`),
  };
}

/** Proves that the node was ready, no longer is, and is tainted accordingly. */
export function proveNodeNotReady(was: NodeReadiness, is: NodeReadiness, node: string): Proof {
  if (is.ready === "True") return unproved(say`${node} is still marked Ready`);
  if (is.taints.length === 0)
    return unproved(say`${node} is not ready (${is.ready}), but is not tainted yet`);
  if (was.ready !== "True")
    return unproved(
      say`${node} was not ready even before the fault (${was.ready}), so nothing changed`,
    );
  return {
    proved: true,
    ...recordField(
      "because",
      say`${node} went from Ready=${was.ready} to Ready=${is.ready}, and is tainted ${is.taints.join(", ")}`,
    ),
  };
}
