// What a new cluster runs: a web application, DNS and a replicated database.
import type {
  KubeObject,
  KubeResource,
  Node,
  Pod,
  PodDisruptionBudget,
  Workload,
} from "../../../src/core/kube/objects.ts";
import type { Cluster } from "./cluster.ts";

type Labels = Readonly<Record<string, string>>;

/** The labels by which the playbooks for CloudNativePG, Patroni and Percona find their pods. */
const DATABASE_LABELS = {
  app: "db",
  "cnpg.io/cluster": "db",
  "cnpg.io/podRole": "instance",
  "cluster-name": "db",
  "postgres-operator.crunchydata.com/cluster": "cluster1",
  "postgres-operator.crunchydata.com/data": "postgres",
};

export function workload(namespace: string, name: string, labels: Labels, replicas: number) {
  const spec = { replicas, selector: { matchLabels: labels }, template: { metadata: { labels } } };
  return { metadata: { name, namespace, labels }, spec };
}

export function addObjects({ kube, network, members }: Cluster): void {
  const put = (resource: KubeResource, object: KubeObject & Record<string, unknown>) =>
    kube.put(resource, object);
  // The fake's own workloads know no scheduler or kubelet, so only its static pods stay.
  for (const { metadata, spec } of kube.all<Pod>("pods"))
    if (spec?.hostNetwork !== true) kube.drop("pods", metadata.namespace, metadata.name);
  kube.drop("daemonsets", "demo", "agent");
  for (const resource of ["clusters.postgresql.cnpg.io", "backups.postgresql.cnpg.io"] as const) {
    for (const object of kube.all(resource)) {
      kube.drop(resource, "demo", object.metadata.name);
      put(resource, { ...object, metadata: { ...object.metadata, namespace: "default" } });
    }
  }
  for (const [index, node] of kube.all<Node>("nodes").entries()) {
    const { zone = "", ...labels } = node.metadata.labels ?? {};
    put("nodes", {
      ...node,
      metadata: { ...node.metadata, labels: { ...labels, "topology.kubernetes.io/zone": zone } },
      status: {
        ...node.status,
        addresses: [{ type: "InternalIP", address: `${network}.${index + 1}` }],
      },
    });
  }
  for (const name of ["default", "kube-system", "velero", "argocd"])
    put("namespaces", { metadata: { name } });
  put("endpointslices", {
    metadata: { namespace: "default", name: "kubernetes" },
    ports: [{ port: 6443 }],
    endpoints: Array.from({ length: members }, (_, n) => ({ addresses: [`${network}.${n + 1}`] })),
  });
  const web = { app: "web" };
  const metadata = { namespace: "demo", name: "web" };
  put("deployments", workload("demo", "web", web, 4));
  put("services", { metadata, spec: { selector: web, ports: [{ port: 80 }] } });
  put("poddisruptionbudgets", {
    metadata,
    spec: { selector: { matchLabels: web }, maxUnavailable: 1 },
  });
  const dns = { "k8s-app": "kube-dns" };
  put("deployments", workload("kube-system", "coredns", dns, 2));
  put("services", {
    metadata: { namespace: "kube-system", name: "kube-dns" },
    spec: { selector: dns, ports: [{ port: 53 }] },
  });
  put("statefulsets", workload("default", "db", DATABASE_LABELS, 2));
}

/** A second Service, with a single pod. The scheduler puts it on w-1. */
export function addCart(
  { kube }: Cluster,
  kind: "deployments" | "statefulsets",
  name = "cart",
): void {
  const selector = { app: name };
  kube.put(kind, workload("demo", name, selector, 1));
  kube.put("services", {
    metadata: { namespace: "demo", name },
    spec: { selector, ports: [{ port: 80 }] },
  } as KubeObject);
}

/** A single pod without a Service. */
export function addWorker({ kube }: Cluster, name = "worker"): void {
  kube.put("deployments", workload("demo", name, { app: name }, 1));
}

export function forbidDisruptions({ kube }: Cluster): void {
  for (const budget of kube.all<PodDisruptionBudget>("poddisruptionbudgets"))
    kube.put("poddisruptionbudgets", {
      ...budget,
      spec: { ...budget.spec, maxUnavailable: 0 },
    } as PodDisruptionBudget);
}

export function recreateOnRollout({ kube }: Cluster): void {
  for (const each of kube.all<Workload>("deployments"))
    kube.put("deployments", {
      ...each,
      spec: { ...each.spec, strategy: { type: "Recreate" } },
    } as Workload);
}
