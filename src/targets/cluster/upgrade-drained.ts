// The gate before a node is touched: a drain that ran out of time says so and no more, and somebody's pods are still there.
import { drainFilter } from "../../core/drain-filter.ts";

import { objectName, type Pod } from "../../core/kube-objects.ts";
import { errorOf } from "../../core/recorded.ts";
import { some } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { type ClusterContext, kubeOf } from "./context.ts";

const LIST_MS = 15_000;
const SHOWN = 5;
/** Consents are the drain's business: here counts what would have gone with all of them. */
const ALL = { ignoreDaemonSets: true, deleteEmptyDirData: true, force: true };

/** Throws NOT_ACCOMPLISHED when pods that a drain evicts are still on the node. */
export async function requireDrained(node: string, context: Pick<ClusterContext, "kube">, signal: AbortSignal): Promise<void> {
  const query = { fieldSelector: `spec.nodeName=${node}`, deadlineMs: LIST_MS };
  const { items } = await kubeOf(context).list<Pod>("pods", query, signal);
  const left = items.filter((pod) => drainFilter(pod, ALL).action === "evict").map(objectName);
  if (left.length === 0) return;
  throw errorOf(
    "NOT_ACCOMPLISHED",
    say`"${node}" is not drained: ${some(left, SHOWN)} still on it`,
    say`see which budget stands in the way, or give the drain more time: with: { drainTimeout: 10m }`,
  );
}
