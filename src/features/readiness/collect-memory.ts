// Reads node memory usage from the metrics API, or from kubelets if there is none.

import { getString } from "../../core/kube/api-signs.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { Node } from "../../core/kube/objects.ts";
import { metricValue, parseMetrics } from "../../util/metrics/text.ts";
import { parseQuantity } from "../../util/parse-quantity.ts";
import type { Read } from "../predictions/read/missing.ts";
import { attempt, missing, readList } from "../predictions/read/read-list.ts";
import { joinKubeletReads } from "./collect-machines.ts";
import type { NodeMemory } from "./seen.ts";

const WORKING_SET = "node_memory_working_set_bytes";

/**
 * Reads each node's used and total memory. `asked` are the nodes whose kubelets are queried if
 * there is no metrics API.
 */
export async function collectMemory(
  kube: KubeClient | null,
  nodes: readonly Node[],
  asked: readonly Node[],
  signal: AbortSignal,
): Promise<Read<readonly NodeMemory[]>> {
  const capacities = new Map(
    nodes.map(({ metadata: { name }, status }) => [
      name,
      parseQuantity(status?.capacity?.memory ?? ""),
    ]),
  );
  const use = (node: string, usedBytes: number | null): readonly NodeMemory[] => {
    const capacityBytes = capacities.get(node) ?? null;
    return capacityBytes === null || usedBytes === null ? [] : [{ node, usedBytes, capacityBytes }];
  };
  const metrics = await readList(
    kube,
    "/apis/metrics.k8s.io/v1beta1/nodes",
    (object) => ({
      node: getString(object, "metadata", "name"),
      usedBytes: parseQuantity(getString(object, "usage", "memory")),
    }),
    signal,
  );
  const found =
    "value" in metrics ? metrics.value.flatMap(({ node, usedBytes }) => use(node, usedBytes)) : [];
  if (found.length > 0 || kube === null)
    return found.length > 0 ? { value: found } : missing("noKube");
  const read = await Promise.all(
    asked.map(async ({ metadata: { name } }) =>
      attempt<readonly NodeMemory[]>(async () => {
        const { status, body } = await kube.raw(
          `/api/v1/nodes/${encodeURIComponent(name)}/proxy/metrics/resource`,
          {},
          signal,
        );
        if (status === 401 || status === 403) return missing("forbidden", "nodes/proxy");
        if (status === 404) return { value: [] };
        return status === 200
          ? { value: use(name, metricValue(parseMetrics(body), WORKING_SET) ?? null) }
          : missing("failed", `${name}: HTTP ${status}`);
      }, signal),
    ),
  );
  return joinKubeletReads(read);
}
