// Whether a workload has what it should have: one rule for probes and assertions.

import { say } from "../../text/say.ts";
import { type KubeClient, REPLICAS_ANNOTATION } from "./client.ts";
import { type DaemonSet, type KubeObject, type LabelSelector, selectorFits, type Workload } from "./objects.ts";
import type { Permission } from "./permission.ts";
import { isOurs } from "./run-namespace.ts";

export const WORKLOAD_KINDS = ["deployments", "statefulsets", "daemonsets"] as const;
export type WorkloadKind = (typeof WORKLOAD_KINDS)[number];

export interface WorkloadStatus {
  readonly available: number;
  /** What it should have. Of one that a drill scaled down: what it had before, for that is what its users expect. */
  readonly desired: number;
  /** Its controller has seen the newest specification. */
  readonly observed: boolean;
  readonly selector?: LabelSelector | undefined;
}

/** How a workload stands by its own status. Replicas that are not set are one (apps/v1 defaulting). */
export function standingOf(kind: WorkloadKind, object: KubeObject): WorkloadStatus {
  const { metadata, spec, status } = object as Workload & DaemonSet;
  const before = Number(metadata.annotations?.[REPLICAS_ANNOTATION] ?? 0);
  return {
    available: (kind === "daemonsets" ? status?.numberAvailable : status?.availableReplicas) ?? 0,
    desired:
      kind === "daemonsets" ? (status?.desiredNumberScheduled ?? 0) : Math.max(spec?.replicas ?? 1, Number.isFinite(before) ? before : 0),
    observed: (status?.observedGeneration ?? 0) >= (metadata.generation ?? 0),
    selector: spec?.selector,
  };
}

/** It has at least what it should have, and its controller is up to date. */
export function isWhole({ available, desired, observed }: WorkloadStatus): boolean {
  return observed && available >= desired;
}

export type Labels = Readonly<Record<string, string>>;
/** How many ready pods of one namespace a selector fits. */
export type ReadyPods = (selector: LabelSelector) => number;

/** Remembers its counts, because a probe asks ten times a second. */
export function countReadyPods(pods: readonly Labels[]): ReadyPods {
  const counts = new WeakMap<LabelSelector, number>();
  return (selector) => {
    const count = counts.get(selector) ?? pods.filter((labels) => selectorFits(selector, labels)).length;
    counts.set(selector, count);
    return count;
  };
}

/** A status can be older than a fault, so no more pods count as available than are ready now. */
export function cappedByPods(standing: WorkloadStatus, ready: ReadyPods | null): WorkloadStatus {
  const { available, selector } = standing;
  return ready === null || selector === undefined ? standing : { ...standing, available: Math.min(available, ready(selector)) };
}

/** Optional, so that roles made by earlier versions keep working. */
export function countPodsPermission(verbs: Permission["verbs"], namespace: string | undefined): Permission {
  return { verbs, on: "pods", namespace, purpose: say`see whether pods are ready`, optional: true };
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

/** Without Firedrill's own. */
export async function listWorkloads(
  kube: KubeClient,
  { kinds, namespace, name }: WorkloadQuery,
  signal: AbortSignal,
): Promise<readonly FoundWorkload[]> {
  const query = namespace === undefined ? {} : { namespace };
  const lists = await Promise.all(
    kinds.map(async (kind) => (await kube.list<Workload>(kind, query, signal)).items.map((object) => ({ kind, object }))),
  );
  return lists.flat().filter(({ object }) => !isOurs(object) && (name === undefined || object.metadata.name === name));
}
