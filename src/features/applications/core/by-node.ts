// The loss of a node says nothing about workloads that have no pod on it, so they are drilled in
// groups that share a worker.

import { type AppWorkload, readApplication } from "../../../core/application/workloads.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Node } from "../../../core/kube/objects.ts";
import { compareText } from "../../../util/compare.ts";

export interface NodeGroup {
  /** Undefined if none of its workloads runs on a worker. */
  readonly node: string | undefined;
  readonly workloads: readonly string[];
}

export async function readNodeGroups(
  kube: KubeClient,
  selected: string,
  signal: AbortSignal,
): Promise<readonly NodeGroup[]> {
  const labelSelector = "!node-role.kubernetes.io/control-plane";
  const [workloads, workers] = await Promise.all([
    readApplication(kube, selected, signal),
    kube.list<Node>("nodes", { labelSelector }, signal),
  ]);
  return groupByNode(
    workloads,
    workers.items.map(({ metadata }) => metadata.name),
  );
}

/** Largest group first. Workloads that run on no worker join it, so that a run reports them. */
export function groupByNode(
  workloads: readonly AppWorkload[],
  workers: readonly string[],
): readonly NodeGroup[] {
  const groups: NodeGroup[] = [];
  let left = workloads;
  for (;;) {
    const [busiest] = workers
      .map((node) => describeLoad(node, left))
      .toSorted(
        (a, b) => b.hit.length - a.hit.length || b.pods - a.pods || compareText(a.node, b.node),
      );
    if (busiest === undefined || busiest.hit.length === 0) break;
    groups.push({ node: busiest.node, workloads: busiest.hit.map(({ name }) => name) });
    left = left.filter((workload) => !busiest.hit.includes(workload));
  }
  const [first, ...others] = groups;
  const firstWorkloads = [...(first?.workloads ?? []), ...left.map(({ name }) => name)];
  return [{ node: first?.node, workloads: firstWorkloads }, ...others];
}

function describeLoad(node: string, workloads: readonly AppWorkload[]) {
  const countPods = ({ pods }: AppWorkload): number =>
    pods.filter(({ spec }) => spec?.nodeName === node).length;
  const hit = workloads.filter((workload) => countPods(workload) > 0);
  return { node, hit, pods: hit.reduce((sum, workload) => sum + countPods(workload), 0) };
}
