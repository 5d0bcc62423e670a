// Pods and what they belong to.
import {
  type KubeMeta,
  type KubeObject,
  type LabelSelector,
  type OwnerReference,
  type Service,
  selectorFits,
} from "../core/kube/objects.ts";
import { groupBy } from "../util/group-by.ts";
import type { SeenPod, SeenWorkload } from "./seen.ts";

/** "shop/deployment/cart": the same from pod to pod. */
export function workloadKey({ kind, metadata }: SeenWorkload): string {
  return `${metadata.namespace ?? ""}/${kind.toLowerCase()}/${metadata.name}`;
}

/** The labels by which a ReplicaSet's name leads to its owner: a Deployment, or a Rollout of Argo. */
const HASH_LABELS = [
  ["pod-template-hash", "deployment"],
  ["rollouts-pod-template-hash", "rollout"],
] as const;

/** The same for what owns a pod; a bare pod stands for itself. */
export function ownerKey({ namespace, name, owner, labels }: SeenPod): string {
  if (owner === null) return `${namespace}/pod/${name}`;
  for (const [label, kind] of owner.kind === "ReplicaSet" ? HASH_LABELS : []) {
    const hash = labels[label];
    if (hash !== undefined && owner.name.endsWith(`-${hash}`)) return `${namespace}/${kind}/${owner.name.slice(0, -hash.length - 1)}`;
  }
  // A CronJob names each Job after its minute.
  const cronJob = owner.kind === "Job" ? /^(.+)-[23]\d{7}$/.exec(owner.name)?.[1] : undefined;
  return cronJob === undefined ? `${namespace}/${owner.kind.toLowerCase()}/${owner.name}` : `${namespace}/cronjob/${cronJob}`;
}

export function controllerOf({ ownerReferences }: KubeMeta): OwnerReference | null {
  return ownerReferences?.find(({ controller }) => controller === true) ?? null;
}

/** A drain leaves it where it is. */
export function staysOnNode({ isStatic, owner }: SeenPod): boolean {
  return isStatic || owner?.kind === "DaemonSet";
}

/** It only takes room that other pods don't need, and is meant to wait while there is none. */
export function isPlaceholder({ priority, priorityClass }: SeenPod): boolean {
  return priority < 0 || /over-?provision|placeholder|balloon|headroom/.test(priorityClass);
}

type Selecting<T> = (pod: Pick<SeenPod, "namespace" | "labels">) => readonly T[];

/** Gives the objects that select a pod, by name. They are filed under one of their labels, so a pod doesn't meet every selector of the cluster. */
export function selecting<T extends KubeObject>(objects: readonly T[], selectorOf: (object: T) => LabelSelector | undefined): Selecting<T> {
  const filed = groupBy(objects, (object) => {
    const [label = []] = Object.entries(selectorOf(object)?.matchLabels ?? {});
    return `${object.metadata.namespace ?? ""} ${label.join("=")}`;
  });
  return ({ namespace, labels }) =>
    [[], ...Object.entries(labels)]
      .flatMap((label) => filed.get(`${namespace} ${label.join("=")}`) ?? [])
      .filter((object) => selectorFits(selectorOf(object), labels))
      .toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
}

/** Gives the services that send to a pod. One with an empty selector sends to none. */
export function servicesOf(services: readonly Service[]): Selecting<Service> {
  return selecting(services, ({ spec: { selector = {} } = {} }) =>
    Object.keys(selector).length === 0 ? undefined : { matchLabels: selector },
  );
}

/** Takes requests now. */
export function isServing({ ready, leaving }: SeenPod): boolean {
  return ready && !leaving;
}
