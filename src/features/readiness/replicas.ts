// Groups pods into replicas by their owner. Operators either own pods directly or create one
// workload per instance.

import { findController, ownerKey } from "../../core/kube/pod-owner.ts";
import type { PodSummary, WorkloadSummary } from "./seen.ts";
import { isPlaceholder, staysOnNode, workloadKey } from "./workloads.ts";

export interface Replicas {
  /** "shop/deployment/cart", "shop/cluster/db". */
  readonly key: string;
  readonly wanted: number;
  readonly pods: readonly PodSummary[];
}

/** Groups the pods, except bare, run-to-completion, placeholder and node-bound ones. */
export function findReplicas(
  workloads: readonly WorkloadSummary[],
  pods: readonly PodSummary[],
): readonly Replicas[] {
  const byKey = new Map(workloads.map((workload) => [workloadKey(workload), workload]));
  const lasting = pods.filter(
    (pod) => pod.owner !== null && !pod.runsToEnd && !staysOnNode(pod) && !isPlaceholder(pod),
  );
  const owned = [...Map.groupBy(lasting, ownerKey)].map(([key, own]) => {
    const workload = byKey.get(key);
    const wanted =
      workload === undefined
        ? own.filter(({ leaving }) => !leaving).length
        : (workload.spec?.replicas ?? 1);
    const operator =
      workload !== undefined && wanted === 1 ? findController(workload.metadata) : null;
    const namespace = workload?.metadata.namespace ?? "";
    const parent =
      operator === null ? null : `${namespace}/${operator.kind.toLowerCase()}/${operator.name}`;
    // An operator may also create workloads with different roles; their first containers tell them
    // apart.
    return {
      key,
      wanted,
      pods: own,
      family: parent === null ? key : `${parent}/${own[0]?.container ?? ""}`,
    };
  });
  return [...Map.groupBy(owned, ({ family }) => family)].map(([family, members]) => ({
    key: members.length === 1 ? (members[0]?.key ?? family) : family,
    wanted: members.reduce((sum, { wanted }) => sum + wanted, 0),
    pods: members.flatMap((member) => member.pods),
  }));
}
