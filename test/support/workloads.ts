import type { Workload } from "../../src/core/kube/objects.ts";
import type { Labels } from "../../src/core/kube/workload-status.ts";

/** A Deployment with a healthy status. */
export function healthyDeployment(
  namespace: string,
  name: string,
  replicas = 2,
  labels: Labels = { app: name },
): Workload {
  return {
    metadata: { namespace, name, labels },
    spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels } } },
    status: { availableReplicas: replicas, observedGeneration: 99 },
  };
}
