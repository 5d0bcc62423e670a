// Conventions of Kubernetes distributions. These are defaults; what a cluster reports takes
// precedence.
import { type ApiFacts, getPath, getString, type RawKube, readApiFacts } from "./api-signs.ts";

/**
 * Other managed services, identified by part of their gitVersion or the domain of their node
 * labels.
 */
const MANAGED = [
  { name: "ACK", version: "-aliyun" },
  { name: "CCE", version: "-CCE" },
  { name: "IKS", version: "+IKS" },
  { name: "TKE", version: "-tke." },
  { name: "DOKS", labels: "doks.digitalocean.com/" },
  { name: "Kapsule", labels: "k8s.scaleway.com/kapsule" },
  { name: "LKE", labels: "lke.linode.com/" },
  { name: "OKE", labels: "oke.oraclecloud.com/" },
] as const;

export type DistributionName =
  | (typeof MANAGED)[number]["name"]
  | "kubeadm"
  | "kind"
  | "kOps"
  | "k3s"
  | "RKE2"
  | "k0s"
  | "MicroK8s"
  | "OpenShift"
  | "Talos"
  | "EKS"
  | "GKE"
  | "AKS"
  | "unknown";

interface LeaderLease {
  readonly namespace: string;
  readonly name: string;
}

export interface Conventions {
  /**
   * "etcd-if-labelled" means etcd if a node has the etcd role, otherwise SQLite or an external
   * database.
   */
  readonly datastore: "etcd" | "etcd-if-labelled" | "dqlite" | "provider";
  /** The command that backs up etcd. */
  readonly snapshotCommand: string;
  /** False if the user runs the control plane but its machines need not be nodes. */
  readonly controllersAreNodes: boolean;
  readonly leases: Readonly<Record<"controller-manager" | "scheduler", LeaderLease>>;
  /** The default of etcd's --election-timeout. */
  readonly electionMs: number;
  /** False if a single server runs without leader election, and so has no leases. */
  readonly electsAlone: boolean;
  /** The way a kubelet's client certificate is renewed. "none" means that it uses a token. */
  readonly kubeletRenewal: "rotation" | "restart" | "replacement" | "manual" | "none";
  readonly dns: {
    readonly namespace: string;
    readonly workload: "deployments" | "daemonsets";
    /** Label selector of the DNS pods. */
    readonly selector: string;
    readonly service: string;
  };
}

export const KUBEADM_CONVENTIONS: Conventions = {
  datastore: "etcd",
  snapshotCommand: "etcdctl snapshot save FILE",
  controllersAreNodes: true,
  leases: {
    "controller-manager": { namespace: "kube-system", name: "kube-controller-manager" },
    scheduler: { namespace: "kube-system", name: "kube-scheduler" },
  },
  electionMs: 1000,
  electsAlone: true,
  kubeletRenewal: "rotation",
  dns: {
    namespace: "kube-system",
    workload: "deployments",
    selector: "k8s-app=kube-dns",
    service: "kube-dns",
  },
};

const DIFFERENCES: Readonly<Partial<Record<DistributionName, Partial<Conventions>>>> = {
  kOps: { kubeletRenewal: "replacement" },
  k3s: {
    datastore: "etcd-if-labelled",
    snapshotCommand: "k3s etcd-snapshot save",
    electionMs: 5000,
    electsAlone: false,
    kubeletRenewal: "restart",
  },
  RKE2: {
    snapshotCommand: "rke2 etcd-snapshot save",
    electionMs: 5000,
    kubeletRenewal: "restart",
    dns: { ...KUBEADM_CONVENTIONS.dns, service: "rke2-coredns-rke2-coredns" },
  },
  k0s: { snapshotCommand: "k0s backup", controllersAreNodes: false, electsAlone: false },
  MicroK8s: { datastore: "dqlite", kubeletRenewal: "manual" },
  OpenShift: {
    snapshotCommand: "cluster-backup.sh FOLDER",
    // The installer leaves a kube-system/kube-scheduler without a holder.
    leases: {
      ...KUBEADM_CONVENTIONS.leases,
      scheduler: { namespace: "openshift-kube-scheduler", name: "kube-scheduler" },
    },
    dns: {
      namespace: "openshift-dns",
      workload: "daemonsets",
      selector: "dns.operator.openshift.io/daemonset-dns=default",
      service: "dns-default",
    },
  },
  Talos: { snapshotCommand: "talosctl etcd snapshot FILE" },
  EKS: { datastore: "provider", kubeletRenewal: "none" },
  GKE: { datastore: "provider" },
  AKS: { datastore: "provider" },
  ...Object.fromEntries(MANAGED.map(({ name }) => [name, { datastore: "provider" }])),
};

export function distributionConventions(name: DistributionName | null): Conventions {
  return { ...KUBEADM_CONVENTIONS, ...DIFFERENCES[name ?? "unknown"] };
}

/** Reads /version, /apis and, if allowed, a few nodes. Throws if the API does not respond. */
export async function readConventions(kube: RawKube, signal: AbortSignal): Promise<Conventions> {
  return distributionConventions(detectDistribution(await readApiFacts(kube, signal)));
}

/**
 * Recognizes a distribution by its version, API groups and labels. Null for distributions with no
 * identifying marks, such as kubeadm and kubespray.
 */
export function detectDistribution({
  gitVersion,
  groups,
  nodes,
}: ApiFacts): DistributionName | null {
  const label = (name: string): boolean =>
    nodes.some((node) => getPath(node, "metadata", "labels", name) !== undefined);
  if (groups.has("config.openshift.io") || groups.has("apps.openshift.io")) return "OpenShift";
  if (gitVersion.includes("+rke2")) return "RKE2";
  if (gitVersion.includes("+k3s")) return "k3s";
  if (gitVersion.includes("+k0s")) return "k0s";
  if (gitVersion.includes("-eks-")) return "EKS";
  if (gitVersion.includes("-gke.")) return "GKE";
  if (label("kubernetes.azure.com/role") || label("kubernetes.azure.com/cluster")) return "AKS";
  if (label("kops.k8s.io/instancegroup")) return "kOps";
  if (label("microk8s.io/cluster")) return "MicroK8s";
  if (nodes.some((node) => getString(node, "status", "nodeInfo", "osImage").startsWith("Talos")))
    return "Talos";
  if (nodes.some((node) => getString(node, "spec", "providerID").startsWith("kind:")))
    return "kind";
  const labels = nodes.flatMap((node) => Object.keys(getPath(node, "metadata", "labels") ?? {}));
  const managed = MANAGED.find((mark) =>
    "version" in mark
      ? gitVersion.includes(mark.version)
      : labels.some((key) => key.startsWith(mark.labels)),
  );
  return managed?.name ?? null;
}
