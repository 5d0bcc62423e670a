// The Kubernetes objects and fields that Firedrill reads, in the API's shapes. Anything that the
// API may omit is optional.
import type { PodTemplate } from "./pod-template.ts";

/** A resource's location in the API. */
export interface KubeResourceInfo {
  /** "" is the core group. */
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly namespaced: boolean;
}

const custom = (group: string, version: string, kind: string): KubeResourceInfo => ({
  group,
  version,
  kind,
  namespaced: true,
});

/** Resources by plural name. Add-on resources include their group, as in kubectl. */
export const KUBE_RESOURCES = {
  "applications.argoproj.io": custom("argoproj.io", "v1alpha1", "Application"),
  "appprojects.argoproj.io": custom("argoproj.io", "v1alpha1", "AppProject"),
  "backups.postgresql.cnpg.io": custom("postgresql.cnpg.io", "v1", "Backup"),
  "backups.velero.io": custom("velero.io", "v1", "Backup"),
  "backupstoragelocations.velero.io": custom("velero.io", "v1", "BackupStorageLocation"),
  "clusters.postgresql.cnpg.io": custom("postgresql.cnpg.io", "v1", "Cluster"),
  "cronjobs.batch": custom("batch", "v1", "CronJob"),
  "datadownloads.velero.io": custom("velero.io", "v2alpha1", "DataDownload"),
  "downloadrequests.velero.io": custom("velero.io", "v1", "DownloadRequest"),
  "gatewayclasses.gateway.networking.k8s.io": {
    ...custom("gateway.networking.k8s.io", "v1", "GatewayClass"),
    namespaced: false,
  },
  "gateways.gateway.networking.k8s.io": custom("gateway.networking.k8s.io", "v1", "Gateway"),
  "helmreleases.helm.toolkit.fluxcd.io": custom("helm.toolkit.fluxcd.io", "v2", "HelmRelease"),
  "httproutes.gateway.networking.k8s.io": custom("gateway.networking.k8s.io", "v1", "HTTPRoute"),
  "kustomizations.kustomize.toolkit.fluxcd.io": custom(
    "kustomize.toolkit.fluxcd.io",
    "v1",
    "Kustomization",
  ),
  "podvolumerestores.velero.io": custom("velero.io", "v1", "PodVolumeRestore"),
  "restores.velero.io": custom("velero.io", "v1", "Restore"),
  "scheduledbackups.postgresql.cnpg.io": custom("postgresql.cnpg.io", "v1", "ScheduledBackup"),
  "schedules.velero.io": custom("velero.io", "v1", "Schedule"),
  "serverstatusrequests.velero.io": custom("velero.io", "v1", "ServerStatusRequest"),
  "volumesnapshotcontents.snapshot.storage.k8s.io": {
    ...custom("snapshot.storage.k8s.io", "v1", "VolumeSnapshotContent"),
    namespaced: false,
  },
  clusterrolebindings: {
    group: "rbac.authorization.k8s.io",
    version: "v1",
    kind: "ClusterRoleBinding",
    namespaced: false,
  },
  clusterroles: {
    group: "rbac.authorization.k8s.io",
    version: "v1",
    kind: "ClusterRole",
    namespaced: false,
  },
  configmaps: { group: "", version: "v1", kind: "ConfigMap", namespaced: true },
  csinodes: { group: "storage.k8s.io", version: "v1", kind: "CSINode", namespaced: false },
  daemonsets: { group: "apps", version: "v1", kind: "DaemonSet", namespaced: true },
  deployments: { group: "apps", version: "v1", kind: "Deployment", namespaced: true },
  endpointslices: {
    group: "discovery.k8s.io",
    version: "v1",
    kind: "EndpointSlice",
    namespaced: true,
  },
  events: { group: "", version: "v1", kind: "Event", namespaced: true },
  flowschemas: {
    group: "flowcontrol.apiserver.k8s.io",
    version: "v1",
    kind: "FlowSchema",
    namespaced: false,
  },
  ingressclasses: { ...custom("networking.k8s.io", "v1", "IngressClass"), namespaced: false },
  ingresses: custom("networking.k8s.io", "v1", "Ingress"),
  jobs: { group: "batch", version: "v1", kind: "Job", namespaced: true },
  leases: { group: "coordination.k8s.io", version: "v1", kind: "Lease", namespaced: true },
  mutatingwebhookconfigurations: {
    group: "admissionregistration.k8s.io",
    version: "v1",
    kind: "MutatingWebhookConfiguration",
    namespaced: false,
  },
  namespaces: { group: "", version: "v1", kind: "Namespace", namespaced: false },
  networkpolicies: {
    group: "networking.k8s.io",
    version: "v1",
    kind: "NetworkPolicy",
    namespaced: true,
  },
  nodes: { group: "", version: "v1", kind: "Node", namespaced: false },
  horizontalpodautoscalers: {
    group: "autoscaling",
    version: "v2",
    kind: "HorizontalPodAutoscaler",
    namespaced: true,
  },
  persistentvolumes: { group: "", version: "v1", kind: "PersistentVolume", namespaced: false },
  persistentvolumeclaims: {
    group: "",
    version: "v1",
    kind: "PersistentVolumeClaim",
    namespaced: true,
  },
  poddisruptionbudgets: {
    group: "policy",
    version: "v1",
    kind: "PodDisruptionBudget",
    namespaced: true,
  },
  pods: { group: "", version: "v1", kind: "Pod", namespaced: true },
  replicasets: { group: "apps", version: "v1", kind: "ReplicaSet", namespaced: true },
  resourcequotas: { group: "", version: "v1", kind: "ResourceQuota", namespaced: true },
  rolebindings: {
    group: "rbac.authorization.k8s.io",
    version: "v1",
    kind: "RoleBinding",
    namespaced: true,
  },
  roles: { group: "rbac.authorization.k8s.io", version: "v1", kind: "Role", namespaced: true },
  secrets: { group: "", version: "v1", kind: "Secret", namespaced: true },
  serviceaccounts: { group: "", version: "v1", kind: "ServiceAccount", namespaced: true },
  services: { group: "", version: "v1", kind: "Service", namespaced: true },
  statefulsets: { group: "apps", version: "v1", kind: "StatefulSet", namespaced: true },
  storageclasses: {
    group: "storage.k8s.io",
    version: "v1",
    kind: "StorageClass",
    namespaced: false,
  },
  validatingadmissionpolicies: {
    ...custom("admissionregistration.k8s.io", "v1", "ValidatingAdmissionPolicy"),
    namespaced: false,
  },
  validatingadmissionpolicybindings: {
    ...custom("admissionregistration.k8s.io", "v1", "ValidatingAdmissionPolicyBinding"),
    namespaced: false,
  },
  validatingwebhookconfigurations: {
    group: "admissionregistration.k8s.io",
    version: "v1",
    kind: "ValidatingWebhookConfiguration",
    namespaced: false,
  },
} as const satisfies Readonly<Record<string, KubeResourceInfo>>;
export type KubeResource = keyof typeof KUBE_RESOURCES;

export interface OwnerReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly controller?: boolean;
}

export interface KubeMeta {
  readonly name: string;
  readonly generateName?: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly generation?: number;
  /** RFC 3339, whole seconds. */
  readonly creationTimestamp?: string;
  readonly deletionTimestamp?: string;
  readonly deletionGracePeriodSeconds?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly managedFields?: readonly { readonly manager?: string; readonly fieldsV1?: unknown }[];
  readonly finalizers?: readonly string[];
  readonly ownerReferences?: readonly OwnerReference[];
}

export interface KubeObject {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata: KubeMeta;
}

export interface Condition {
  readonly type: string;
  readonly status: "True" | "False" | "Unknown";
  readonly reason?: string;
  readonly message?: string;
  readonly lastTransitionTime?: string;
  readonly observedGeneration?: number;
}

export interface LabelSelector {
  readonly matchLabels?: Readonly<Record<string, string>>;
  readonly matchExpressions?: readonly {
    readonly key: string;
    readonly operator: "In" | "NotIn" | "Exists" | "DoesNotExist";
    readonly values?: readonly string[];
  }[];
}

export interface Toleration {
  readonly key?: string;
  readonly operator?: "Exists" | "Equal";
  readonly value?: string;
  readonly effect?: string;
  readonly tolerationSeconds?: number;
}

export interface HttpCheck {
  readonly host?: string;
  readonly port: number | string;
  readonly path?: string;
  readonly scheme?: string;
  readonly httpHeaders?: readonly { readonly name: string; readonly value: string }[];
}

export interface ContainerProbe {
  readonly initialDelaySeconds?: number;
  readonly periodSeconds?: number;
  readonly timeoutSeconds?: number;
  readonly failureThreshold?: number;
  readonly httpGet?: HttpCheck;
  readonly tcpSocket?: { readonly port: number | string };
  readonly grpc?: { readonly port: number; readonly service?: string };
  readonly exec?: { readonly command?: readonly string[] };
}

export interface Container {
  readonly name?: string;
  readonly image?: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly env?: readonly {
    readonly name: string;
    readonly value?: string;
    readonly valueFrom?: object;
  }[];
  readonly envFrom?: readonly object[];
  readonly volumeMounts?: readonly {
    readonly name: string;
    readonly mountPath: string;
    readonly readOnly?: boolean;
  }[];
  readonly volumeDevices?: readonly { readonly name: string }[];
  readonly resources?: {
    readonly requests?: { readonly cpu?: string; readonly memory?: string };
    readonly limits?: { readonly memory?: string };
  };
  readonly securityContext?: {
    readonly runAsUser?: number;
    readonly readOnlyRootFilesystem?: boolean;
  };
  readonly readinessProbe?: ContainerProbe;
  readonly livenessProbe?: ContainerProbe;
  readonly startupProbe?: ContainerProbe;
  readonly lifecycle?: {
    readonly preStop?: {
      readonly exec?: { readonly command?: readonly string[] };
      readonly sleep?: { readonly seconds?: number };
    };
  };
  readonly ports?: readonly {
    readonly name?: string;
    readonly containerPort: number;
    readonly hostPort?: number;
    readonly protocol?: string;
  }[];
}

export interface ContainerStatus {
  readonly name: string;
  readonly ready: boolean;
  readonly restartCount: number;
  readonly imageID?: string;
  /** RFC 3339, whole seconds, by the node's clock. */
  readonly state?: {
    readonly running?: { readonly startedAt?: string };
    readonly waiting?: { readonly reason?: string; readonly message?: string };
    readonly terminated?: {
      readonly reason?: string;
      readonly message?: string;
      readonly exitCode?: number;
      readonly startedAt?: string;
      readonly finishedAt?: string;
    };
  };
  readonly lastState?: ContainerStatus["state"];
}

export interface Volume {
  readonly name: string;
  readonly emptyDir?: unknown;
  readonly hostPath?: { readonly path: string; readonly type?: string };
  readonly persistentVolumeClaim?: { readonly claimName: string; readonly readOnly?: boolean };
}

export interface Pod extends KubeObject {
  readonly spec?: {
    readonly nodeName?: string;
    readonly restartPolicy?: string;
    readonly schedulerName?: string;
    readonly hostNetwork?: boolean;
    readonly terminationGracePeriodSeconds?: number;
    readonly securityContext?: { readonly runAsUser?: number };
    readonly initContainers?: readonly Container[];
    readonly containers?: readonly Container[];
    readonly volumes?: readonly Volume[];
    readonly tolerations?: readonly Toleration[];
  };
  readonly status?: {
    readonly phase?: "Pending" | "Running" | "Succeeded" | "Failed" | "Unknown";
    readonly reason?: string;
    readonly podIP?: string;
    readonly conditions?: readonly Condition[];
    readonly message?: string;
    readonly initContainerStatuses?: readonly ContainerStatus[];
    readonly containerStatuses?: readonly ContainerStatus[];
  };
}

export interface Service extends KubeObject {
  readonly spec?: {
    readonly selector?: Readonly<Record<string, string>>;
    readonly type?: string;
    readonly clusterIP?: string;
    readonly publishNotReadyAddresses?: boolean;
    readonly sessionAffinity?: string;
    readonly internalTrafficPolicy?: string;
    readonly externalTrafficPolicy?: string;
    readonly trafficDistribution?: string;
    readonly healthCheckNodePort?: number;
    readonly externalIPs?: readonly string[];
    readonly ports?: readonly {
      readonly name?: string;
      readonly port: number;
      readonly targetPort?: number | string;
      readonly nodePort?: number;
      readonly protocol?: string;
      readonly appProtocol?: string;
    }[];
  };
}

export interface Namespace extends KubeObject {
  readonly status?: { readonly conditions?: readonly Condition[] };
}

export interface Taint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

/**
 * Taint for a node that is known to be off. Its pods are deleted and its volumes detached without
 * waiting for it.
 */
export const OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

export interface Node extends KubeObject {
  readonly spec?: { readonly unschedulable?: boolean; readonly taints?: readonly Taint[] };
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly addresses?: readonly { readonly type?: string; readonly address: string }[];
    readonly capacity?: { readonly memory?: string };
    /** Only the 50 largest. */
    readonly images?: readonly { readonly names?: readonly string[] }[];
    readonly nodeInfo?: { readonly kubeletVersion?: string };
  };
}

/** Fields shared by Deployment, StatefulSet and ReplicaSet. */
export interface Workload extends KubeObject {
  readonly spec?: {
    readonly replicas?: number;
    readonly selector?: LabelSelector;
    readonly template?: PodTemplate;
    readonly paused?: boolean;
    /** Deployment only. */
    readonly strategy?: {
      readonly type?: string;
      readonly rollingUpdate?: {
        readonly maxUnavailable?: number | string;
        readonly maxSurge?: number | string;
      };
    };
    /** StatefulSet only. */
    readonly updateStrategy?: {
      readonly type?: string;
      readonly rollingUpdate?: { readonly partition?: number };
    };
  };
  readonly status?: {
    readonly conditions?: readonly Condition[];
    /** StatefulSet only: the current and target revisions of its pods. */
    readonly currentRevision?: string;
    readonly updateRevision?: string;
    readonly observedGeneration?: number;
    readonly replicas?: number;
    readonly readyReplicas?: number;
    readonly availableReplicas?: number;
    readonly updatedReplicas?: number;
  };
}

export interface DaemonSet extends KubeObject {
  readonly spec?: {
    readonly selector?: LabelSelector;
    readonly template?: PodTemplate;
    readonly updateStrategy?: { readonly type?: string };
  };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly desiredNumberScheduled?: number;
    readonly updatedNumberScheduled?: number;
    readonly numberAvailable?: number;
  };
}

export interface PodDisruptionBudget extends KubeObject {
  readonly spec?: {
    readonly selector?: LabelSelector;
    /** A number, or a percentage such as "50%". */
    readonly minAvailable?: number | string;
    readonly maxUnavailable?: number | string;
    readonly unhealthyPodEvictionPolicy?: "IfHealthyBudget" | "AlwaysAllow";
  };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly disruptionsAllowed?: number;
    readonly currentHealthy?: number;
    readonly desiredHealthy?: number;
    readonly expectedPods?: number;
    /**
     * Eviction time (RFC 3339) by pod name, for granted evictions that the disruption controller
     * has not yet seen terminating.
     */
    readonly disruptedPods?: Readonly<Record<string, string>>;
    readonly conditions?: readonly Condition[];
  };
}

export interface Lease extends KubeObject {
  readonly spec?: {
    readonly holderIdentity?: string;
    readonly leaseDurationSeconds?: number;
    readonly leaseTransitions?: number;
    /** RFC 3339 with microseconds. */
    readonly acquireTime?: string;
    readonly renewTime?: string;
  };
}

export interface EndpointSlice extends KubeObject {
  readonly ports?: readonly { readonly name?: string; readonly port?: number }[];
  readonly endpoints?: readonly {
    readonly addresses: readonly string[];
    readonly conditions?: {
      readonly ready?: boolean;
      readonly serving?: boolean;
      readonly terminating?: boolean;
    };
    readonly targetRef?: { readonly kind?: string; readonly name?: string; readonly uid?: string };
  }[];
}

export interface KubeEvent extends KubeObject {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly count?: number;
  /** Holds the count for events.k8s.io events. */
  readonly series?: { readonly count?: number };
  readonly involvedObject?: {
    readonly kind?: string;
    readonly namespace?: string;
    readonly name?: string;
    readonly uid?: string;
    /** Such as "spec.containers{app}". */
    readonly fieldPath?: string;
  };
  readonly firstTimestamp?: string;
  readonly lastTimestamp?: string;
  readonly eventTime?: string;
}

/** Formats labels as "app=web,tier=front", as kubectl and the API take them. */
export function labelsText(labels: Readonly<Record<string, string>> = {}): string {
  return Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(",");
}

/** When it last happened, by the wall clock. */
export function eventTimeMs({ lastTimestamp, eventTime }: KubeEvent): number {
  return Date.parse(lastTimestamp ?? eventTime ?? "");
}

/** The condition of this type, if the object has it. */
export function findCondition(
  object: { readonly status?: { readonly conditions?: readonly Condition[] } },
  type: string,
): Condition | undefined {
  return object.status?.conditions?.find((condition) => condition.type === type);
}

/** Names an object as `namespace/name`, or by its name alone if it is cluster-scoped. */
export function objectName(object: KubeObject): string {
  const { namespace, name } = object.metadata;
  return namespace === undefined ? name : `${namespace}/${name}`;
}
