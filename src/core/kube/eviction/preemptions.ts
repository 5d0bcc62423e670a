// Pods that the scheduler deleted to make room for one of higher priority. Only events remain.

import type { KubeClient } from "../client.ts";
import { eventTimeMs, type KubeEvent } from "../objects.ts";
import { isNamedAfter } from "../pod-owner.ts";

/** The wall time of the workload's first preemption since `sinceMs`; null if there was none. */
export async function findPreemption(
  kube: Pick<KubeClient, "list">,
  workload: { readonly namespace: string; readonly name: string },
  sinceMs: number,
  signal: AbortSignal,
): Promise<number | null> {
  const query = { namespace: workload.namespace, fieldSelector: "reason=Preempted" };
  const { items } = await kube.list<KubeEvent>("events", query, signal);
  const times = items
    .filter(({ involvedObject }) => isNamedAfter(involvedObject?.name ?? "", workload.name))
    .map(eventTimeMs)
    .filter((atMs) => atMs >= sinceMs);
  return times.length === 0 ? null : Math.min(...times);
}
