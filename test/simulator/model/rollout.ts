// A rollout, which replaces one pod at a time unless the strategy is Recreate.
import {
  isPodHealthy,
  type KubeMeta,
  type Pod,
  type Workload,
} from "../../../src/core/kube/objects.ts";
import type { Cluster } from "./cluster.ts";

export function readAnnotations({ spec }: Workload): Pick<KubeMeta, "annotations"> {
  const { annotations } = (spec?.template?.metadata ?? {}) as Partial<KubeMeta>;
  return annotations === undefined ? {} : { annotations };
}

export function isOutdated({ metadata }: Pod, workload: Workload): boolean {
  const { annotations = {} } = readAnnotations(workload);
  return Object.entries(annotations).some(([key, value]) => metadata.annotations?.[key] !== value);
}

export function rollOut({ kube }: Cluster, workload: Workload, pods: readonly Pod[]): void {
  const { replicas = 1, strategy } = workload.spec ?? {};
  if (pods.filter(isPodHealthy).length < replicas) return;
  const old = pods.filter((pod) => isOutdated(pod, workload));
  for (const { metadata } of strategy?.type === "Recreate" ? old : old.slice(0, 1))
    kube.drop("pods", metadata.namespace, metadata.name);
}
