// One definition of workload availability, shared by probes and assertions.

import { say } from "../../text/say.ts";
import { type KubeClient, REPLICAS_ANNOTATION } from "./client.ts";
import { selectorMatches } from "./label-selector.ts";
import type { DaemonSet, KubeObject, LabelSelector, Workload } from "./objects.ts";
import type { Permission } from "./permission.ts";
import { isFiredrillObject } from "./run-namespace.ts";

export const WORKLOAD_KINDS = ["deployments", "statefulsets", "daemonsets"] as const;
export type WorkloadKind = (typeof WORKLOAD_KINDS)[number];

export interface WorkloadStatus {
  readonly available: number;
  /**
   * Desired replicas. If a drill scaled the workload down, this is the original count, which its
   * users still expect.
   */
  readonly desired: number;
  /** Its controller has observed the latest spec. */
  readonly observed: boolean;
  readonly selector?: LabelSelector | undefined;
}

/** Reads a workload's availability from its status. Replicas default to 1, as in apps/v1. */
export function readWorkloadStatus(kind: WorkloadKind, object: KubeObject): WorkloadStatus {
  const { metadata, spec, status } = object as Workload & DaemonSet;
  const before = Number(metadata.annotations?.[REPLICAS_ANNOTATION] ?? 0);
  return {
    available: (kind === "daemonsets" ? status?.numberAvailable : status?.availableReplicas) ?? 0,
    desired:
      kind === "daemonsets"
        ? (status?.desiredNumberScheduled ?? 0)
        : Math.max(spec?.replicas ?? 1, Number.isFinite(before) ? before : 0),
    observed: (status?.observedGeneration ?? 0) >= (metadata.generation ?? 0),
    selector: spec?.selector,
  };
}

/** Whether all desired replicas are available and the controller is up to date. */
export function isFullyAvailable({ available, desired, observed }: WorkloadStatus): boolean {
  return observed && available >= desired;
}

export type Labels = Readonly<Record<string, string>>;
/** Counts the ready pods in one namespace that match a selector. */
export type ReadyPods = (selector: LabelSelector) => number;

/**
 * Returns a counter of the pods that a selector matches. It caches its counts, because a probe
 * calls it ten times a second.
 */
export function countReadyPods(pods: readonly Labels[]): ReadyPods {
  const counts = new WeakMap<LabelSelector, number>();
  return (selector) => {
    const count =
      counts.get(selector) ?? pods.filter((labels) => selectorMatches(selector, labels)).length;
    counts.set(selector, count);
    return count;
  };
}

/** Caps `available` at the pods that are ready now, since a status can predate a fault. */
export function capByReadyPods(workload: WorkloadStatus, ready: ReadyPods | null): WorkloadStatus {
  const { available, selector } = workload;
  return ready === null || selector === undefined
    ? workload
    : { ...workload, available: Math.min(available, ready(selector)) };
}

/**
 * The permission to count ready pods. Roles grant it only within a namespace, because a pod's
 * variables may be secret.
 */
export function countPodsPermission(
  verbs: Permission["verbs"],
  namespace: string | undefined,
): Permission {
  const permission = { verbs, on: "pods", purpose: say`see whether pods are ready` } as const;
  return namespace === undefined ? { ...permission, optional: true } : { ...permission, namespace };
}

export function isSystemNamespace(namespace = ""): boolean {
  return /^(kube|openshift)-|-system$|^(local-path-storage|tigera-operator)$/.test(namespace);
}

export interface FoundWorkload {
  readonly kind: WorkloadKind;
  readonly object: Workload;
}

export interface WorkloadQuery {
  readonly kinds: readonly WorkloadKind[];
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
}

/** Lists the workloads of these kinds, except Firedrill's own. */
export async function listWorkloads(
  kube: Pick<KubeClient, "list">,
  { kinds, namespace, name }: WorkloadQuery,
  signal: AbortSignal,
): Promise<readonly FoundWorkload[]> {
  const query = namespace === undefined ? {} : { namespace };
  const lists = await Promise.all(
    kinds.map(async (kind) =>
      (await kube.list<Workload>(kind, query, signal)).items.map((object) => ({ kind, object })),
    ),
  );
  return lists
    .flat()
    .filter(
      ({ object }) =>
        !isFiredrillObject(object) && (name === undefined || object.metadata.name === name),
    );
}
