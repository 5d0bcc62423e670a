// Everything that rules judge, read once for all of them. An item that could not be read says why, and only the rules that need it are left out.
import type { Conventions } from "../core/kube/distributions.ts";
import type { Lease, Node, PodDisruptionBudget, Service, Workload } from "../core/kube/objects.ts";
import type { ClockOffset, Healer } from "../core/target/precautions.ts";
import type { NodeCertificate } from "../core/target/target.ts";
import type { MemberView, StrayMember } from "../core/target/view.ts";
import type { Text } from "../text/say.ts";
import type { Component } from "./counted.ts";

/** One place where the control plane runs. */
export interface Plane {
  readonly name: string;
  /** Label topology.kubernetes.io/zone; null without. */
  readonly zone: string | null;
}

export interface Planes {
  readonly all: readonly Plane[];
  /** They are processes on the runner's own machine: nothing there is apart. */
  readonly oneMachine: boolean;
  /** The datastore is known to run on other machines. */
  readonly datastoreApart: boolean;
}

export interface EtcdMember {
  readonly name: string;
  /** As its image or it itself says. */
  readonly version: string | null;
  /** What it says of itself; null where nobody gets to ask. */
  readonly said: MemberView | null;
  /** Null where it is not told. */
  readonly quotaBytes: number | null;
}

export interface Etcd {
  readonly members: readonly EtcdMember[];
  /** In the member list, with no process that could be found. */
  readonly strays: readonly StrayMember[];
  readonly leader: string | null;
}

/** As much of a pod as rules look at: a large cluster has a hundred thousand. */
export interface SeenPod {
  readonly namespace: string;
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly node: string | null;
  readonly phase: string;
  readonly ready: boolean;
  readonly leaving: boolean;
  /** RFC 3339. */
  readonly createdAt: string;
  /** Message of the scheduler for a pod that it cannot place; null for any other. */
  readonly unschedulable: string | null;
  readonly owner: { readonly kind: string; readonly name: string } | null;
  /** A job's pod, or another that is not started again when it ends. */
  readonly runsToEnd: boolean;
  readonly priority: number;
  /** Empty without one. */
  readonly priorityClass: string;
  /** Another scheduler than the default one places it, such as a batch queue's. */
  readonly hasOwnScheduler: boolean;
  /** Name of the first container. */
  readonly container: string;
  /** Kept by the kubelet from a file on its node. */
  readonly isStatic: boolean;
  /** Containers without a request for CPU or memory. */
  readonly withoutRequests: readonly string[];
  readonly images: readonly string[];
  /** Of the first container. */
  readonly args: readonly string[];
}

export interface SeenWorkload extends Workload {
  readonly kind: "Deployment" | "StatefulSet";
}

export interface Webhook {
  /** e.g. "ValidatingWebhookConfiguration kyverno-resource, webhook validate.kyverno.svc-fail". */
  readonly configuration: string;
  readonly name: string;
  readonly failClosed: boolean;
  /** Null: outside of the cluster. */
  readonly service: { readonly namespace: string; readonly name: string } | null;
}

export interface AggregatedApi {
  readonly name: string;
  readonly available: boolean;
  readonly why: string;
}

export interface HeldCertificate extends NodeCertificate {
  readonly node: string;
}

/** Of a kubelet's running configuration. */
export interface KubeletSettings {
  readonly node: string;
  readonly rotatesCertificates: boolean;
}

/** Something that takes or holds backups of etcd. */
export interface SeenBackup {
  /** "CronJob kube-system/etcd-backup", "/mnt/backups/etcd-2026-12-20.db". */
  readonly where: string;
  /** RFC 3339; null: it never succeeded. */
  readonly newestAt: string | null;
  /** Null where that cannot be told. */
  readonly offCluster: boolean | null;
  /** Why only its age is known. */
  readonly unverified?: Text;
  /** Why it is not a backup. */
  readonly problem?: Text;
}

/** A drill that restored a backup of this cluster: of each subject the last pass, and the failure that came after it. */
export interface RestoreResult {
  /** The backup that was rehearsed; absent where the drill took its own. */
  readonly backup?: string;
  /** Why it failed; absent for a pass. */
  readonly failure?: string;
  /** A database in the cluster, which says nothing about the cluster itself. */
  readonly isOfDatabase?: true;
  /** Restored through the API, as Velero does, which says nothing about a snapshot of etcd. */
  readonly isOfObjects?: true;
  readonly run: string;
  readonly playbook: string;
  /** RFC 3339. */
  readonly at: string;
}

export interface NodeMemory {
  readonly node: string;
  /** The working set: what the kernel cannot take back. */
  readonly usedBytes: number;
  readonly capacityBytes: number;
}

/** "other": SQLite, dqlite or an external database. */
export type Datastore = "etcd" | "provider" | "other";

export interface Seen {
  readonly conventions: Conventions;
  readonly datastore: Datastore;
  /** gitVersion of the API server that answered. */
  readonly version: string;
  readonly planes: Planes;
  readonly etcd: Etcd;
  readonly nodes: readonly Node[];
  readonly pods: readonly SeenPod[];
  readonly workloads: readonly SeenWorkload[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly services: readonly Service[];
  readonly webhooks: readonly Webhook[];
  readonly aggregated: readonly AggregatedApi[];
  readonly leases: readonly Lease[];
  readonly certificates: readonly HeldCertificate[];
  readonly kubelets: readonly KubeletSettings[];
  readonly clocks: readonly ClockOffset[];
  readonly healers: readonly Healer[];
  readonly backups: readonly SeenBackup[];
  readonly restores: readonly RestoreResult[];
  readonly memory: readonly NodeMemory[];
  readonly etcdCounts: Component;
  readonly apiCounts: Component;
  readonly managerCounts: Component;
  readonly schedulerCounts: Component;
  readonly kubeletCounts: Component;
}
export type Item = keyof Seen;

/** Why an item is missing. */
export interface Missing {
  readonly kind:
    | "noKube"
    | "noNodes"
    | "oneMachine"
    | "noEtcd"
    | "noEtcdAccess"
    | "forbidden"
    | "failed"
    | "otherServer"
    | "notServed"
    | "disposable"
    | "notSampled";
  /** A resource, or an error's sentence. */
  readonly detail: string;
}

export type Read<T> = { readonly value: T } | { readonly missing: Missing };

export type Look = { readonly [K in Item]: Read<Seen[K]> };
