// Cluster processes that serve metrics, and their metrics pages.

import { say } from "../../text/say.ts";
import { KUBE_ROLES } from "../kube/client.ts";
import type { Permission } from "../kube/permission.ts";

export const METRIC_COMPONENTS = ["etcd", ...KUBE_ROLES] as const;
export type MetricComponent = (typeof METRIC_COMPONENTS)[number];

const throughPods: readonly Permission[] = [
  {
    verbs: ["list"],
    on: "pods",
    namespace: "kube-system",
    purpose: say`find the pods to read metrics from`,
  },
  {
    verbs: ["get"],
    on: "pods/proxy",
    namespace: "kube-system",
    purpose: say`read pods' metrics through the API`,
  },
];

/** Kubernetes API permissions needed to read a component's metrics without node access. */
export const METRIC_PERMISSIONS: Readonly<Record<MetricComponent, readonly Permission[]>> = {
  etcd: [],
  apiserver: [{ verbs: ["get"], on: "/metrics", purpose: say`read the API servers' metrics` }],
  kubelet: [
    { verbs: ["list"], on: "nodes", purpose: say`find the kubelets to read metrics from` },
    { verbs: ["get"], on: "nodes/proxy", purpose: say`read kubelets' metrics through the API` },
  ],
  "controller-manager": throughPods,
  scheduler: throughPods,
};

/** One process's metrics in the Prometheus text format, or the reason that they can't be read. */
export type MetricsPage =
  | { readonly process: string; readonly text: string; readonly why: null }
  | {
      readonly process: string;
      readonly text: null;
      readonly why: string;
      /** Nothing failed: this process has no metrics that Firedrill could reach from here. */
      readonly isUnsupported?: true;
    };

/**
 * Reads the metrics of all processes of a component, or of a named one. A process being down never
 * throws. Empty if the cluster has none.
 */
export type ReadMetrics = (
  component: MetricComponent,
  process: string | null,
  signal: AbortSignal,
) => Promise<readonly MetricsPage[]>;
