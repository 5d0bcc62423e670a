// A rollout, which replaces one pod at a time unless the strategy is Recreate.
import { isPodHealthy, type Workload } from "../../../src/core/kube/objects.ts";
import type { OpOf } from "../../../src/core/operations/index.ts";
import { sleep } from "../../../src/util/clock.ts";
import type { Cluster } from "./cluster.ts";
import { selectPods } from "./controllers.ts";

export async function rollOut(
  { resource, namespace, name }: OpOf<"kube.restart">["workloads"][number],
  cluster: Cluster,
  signal: AbortSignal,
): Promise<void> {
  const { kube } = cluster;
  const { spec } =
    kube.all<Workload>(resource).find(({ metadata }) => metadata.name === name) ?? {};
  const listPods = () => selectPods(cluster, namespace, spec?.selector);
  const old = listPods();
  for (const batch of spec?.strategy?.type === "Recreate" ? [old] : old.map((pod) => [pod])) {
    for (const { metadata } of batch) kube.drop("pods", namespace, metadata.name);
    while (listPods().filter(isPodHealthy).length < old.length) await sleep(200, signal);
  }
}
