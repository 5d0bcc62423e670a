// Maps pods to their owners and selectors.
import {
  type KubeMeta,
  type KubeObject,
  type LabelSelector,
  type OwnerReference,
  type Service,
  selectorMatches,
} from "../../core/kube/objects.ts";
import { groupBy } from "../../util/group-by.ts";
import type { PodSummary, WorkloadSummary } from "./seen.ts";

/** A key that is the same for all pods of a workload, e.g. "shop/deployment/cart". */
export function workloadKey({ kind, metadata }: WorkloadSummary): string {
  return `${metadata.namespace ?? ""}/${kind.toLowerCase()}/${metadata.name}`;
}

/** Labels that link a ReplicaSet's name to its owner, a Deployment or an Argo Rollout. */
const HASH_LABELS = [
  ["pod-template-hash", "deployment"],
  ["rollouts-pod-template-hash", "rollout"],
] as const;

/** The workload key of a pod's owner. A bare pod is its own owner. */
export function ownerKey({
  namespace,
  name,
  owner,
  labels,
}: Pick<PodSummary, "namespace" | "name" | "owner" | "labels">): string {
  if (owner === null) return `${namespace}/pod/${name}`;
  for (const [label, kind] of owner.kind === "ReplicaSet" ? HASH_LABELS : []) {
    const hash = labels[label];
    if (hash !== undefined && owner.name.endsWith(`-${hash}`))
      return `${namespace}/${kind}/${owner.name.slice(0, -hash.length - 1)}`;
  }
  // A CronJob suffixes each Job's name with its scheduled minute.
  const cronJob = owner.kind === "Job" ? /^(.+)-[23]\d{7}$/.exec(owner.name)?.[1] : undefined;
  return cronJob === undefined
    ? `${namespace}/${owner.kind.toLowerCase()}/${owner.name}`
    : `${namespace}/cronjob/${cronJob}`;
}

export function findController({ ownerReferences }: KubeMeta): OwnerReference | null {
  return ownerReferences?.find(({ controller }) => controller === true) ?? null;
}

/** Whether a drain leaves the pod in place. */
export function staysOnNode({ isStatic, owner }: PodSummary): boolean {
  return isStatic || owner?.kind === "DaemonSet";
}

/**
 * Whether the pod only reserves spare capacity, and is expected to be pending when there is none.
 */
export function isPlaceholder({ priority, priorityClass }: PodSummary): boolean {
  return priority < 0 || /over-?provision|placeholder|balloon|headroom/.test(priorityClass);
}

type SelectorLookup<T> = (pod: Pick<PodSummary, "namespace" | "labels">) => readonly T[];

/**
 * Returns a lookup of the objects that select a pod, sorted by name. They are indexed by one label,
 * so a pod isn't tested against every selector.
 */
export function indexBySelector<T extends KubeObject>(
  objects: readonly T[],
  getSelector: (object: T) => LabelSelector | undefined,
): SelectorLookup<T> {
  const filed = groupBy(objects, (object) => {
    const [label = []] = Object.entries(getSelector(object)?.matchLabels ?? {});
    return `${object.metadata.namespace ?? ""} ${label.join("=")}`;
  });
  return ({ namespace, labels }) =>
    [[], ...Object.entries(labels)]
      .flatMap((label) => filed.get(`${namespace} ${label.join("=")}`) ?? [])
      .filter((object) => selectorMatches(getSelector(object), labels))
      .toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
}

/** Returns a lookup of the Services that select a pod. An empty selector selects none. */
export function indexServices(services: readonly Service[]): SelectorLookup<Service> {
  return indexBySelector(services, ({ spec: { selector = {} } = {} }) =>
    Object.keys(selector).length === 0 ? undefined : { matchLabels: selector },
  );
}

/** Whether the pod currently receives traffic. */
export function isServing({ ready, leaving }: PodSummary): boolean {
  return ready && !leaving;
}
