// Reads the pods and warnings of a namespace, from which shortage-cause.ts picks a cause.
import { orUnknown } from "../../util/attempt.ts";
import type { KubeClient } from "./client.ts";
import { selectorMatches } from "./label-selector.ts";
import { eventTimeMs, type KubeEvent, type Pod, type Workload } from "./objects.ts";
import { isLive } from "./pod-status.ts";
import type { Clues } from "./shortage-cause.ts";

/** Reads once, and returns the clues of any workload in the namespace. A failed read leaves a gap. */
export async function readClues(
  kube: KubeClient,
  query: { readonly namespace: string; readonly cached?: boolean },
  signal: AbortSignal,
): Promise<(workload: Workload) => Omit<Clues, "wanted">> {
  const warnings = { namespace: query.namespace, fieldSelector: "type=Warning" };
  const [pods, found] = await Promise.all([
    orUnknown(kube.list<Pod>("pods", query, signal)),
    orUnknown(kube.list<KubeEvent>("events", warnings, signal)),
  ]);
  const live = pods?.items.filter(isLive);
  const events = (found?.items ?? []).toSorted((a, b) => eventTimeMs(b) - eventTimeMs(a));
  return (workload) => ({
    workload,
    pods:
      live?.filter(({ metadata }) => selectorMatches(workload.spec?.selector, metadata.labels)) ??
      null,
    events,
  });
}
