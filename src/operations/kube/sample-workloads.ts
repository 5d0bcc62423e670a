// Workloads to drill with, as people run them: a Deployment with a budget, and a DaemonSet. Their image is the one that the nodes have for
// the sandboxes of pods, and they comply with Pod Security's "restricted".
import { restrictedPod } from "../../core/kube/canaries.ts";
import type { KubeObject, KubeResource } from "../../core/kube/objects.ts";

/** What is created. A manifest may hold more than the fields Firedrill itself looks at. */
export interface Manifest {
  readonly resource: KubeResource;
  readonly object: KubeObject & Readonly<Record<string, unknown>>;
}

const NAMESPACE = "demo";
/** How long pods stay on a node that is gone: Kubernetes' default of 300 s would make every drill of a lost node six minutes long. */
const STAY_S = 30;

/** Namespace demo with Deployment web and DaemonSet agent; the namespace first. `anywhere`: also on control planes, for a cluster that has no other node. */
export const demoWorkloads = (image: string, anywhere = false): readonly Manifest[] => [
  { resource: "namespaces", object: { apiVersion: "v1", kind: "Namespace", metadata: { name: NAMESPACE } } },
  {
    resource: "poddisruptionbudgets",
    object: {
      apiVersion: "policy/v1",
      kind: "PodDisruptionBudget",
      metadata: { name: "web", namespace: NAMESPACE },
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: "web" } } },
    },
  },
  deployment(NAMESPACE, "web", 6, { app: "web" }, image, anywhere),
  {
    resource: "daemonsets",
    object: {
      apiVersion: "apps/v1",
      kind: "DaemonSet",
      metadata: { name: "agent", namespace: NAMESPACE },
      spec: { selector: { matchLabels: { app: "agent" } }, template: podTemplate("agent", { app: "agent" }, image, anywhere) },
    },
  },
];

/** A Deployment of pods that do nothing, and leave a node that is gone after half a minute. */
export function deployment(
  namespace: string,
  name: string,
  replicas: number,
  labels: Readonly<Record<string, string>>,
  image: string,
  anywhere = false,
): Manifest {
  return {
    resource: "deployments",
    object: {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name, namespace, labels },
      spec: { replicas, selector: { matchLabels: labels }, template: podTemplate(name, labels, image, anywhere) },
    },
  };
}

function podTemplate(name: string, labels: Readonly<Record<string, string>>, image: string, anywhere: boolean): object {
  const stays = (key: string): object => ({ key, operator: "Exists", effect: "NoExecute", tolerationSeconds: STAY_S });
  return {
    metadata: { labels },
    spec: {
      ...restrictedPod(name, image),
      terminationGracePeriodSeconds: 5,
      tolerations: [
        stays("node.kubernetes.io/not-ready"),
        stays("node.kubernetes.io/unreachable"),
        ...(anywhere ? [{ key: "node-role.kubernetes.io/control-plane", operator: "Exists", effect: "NoSchedule" }] : []),
      ],
    },
  };
}
