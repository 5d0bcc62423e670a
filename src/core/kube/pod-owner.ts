// Whose pod is this? Records store the answer in several spellings, which all derive from
// `findPodOwner`.
import { type KubeMeta, type OwnerReference, objectName, type Pod } from "./objects.ts";

type Owner = Pick<OwnerReference, "kind" | "name">;

interface OwnedPod {
  readonly name: string;
  readonly labels: Readonly<Record<string, unknown>>;
  /** Its direct controller. */
  readonly owner: Owner | null;
}

/** Labels that link a ReplicaSet's name to its owner, a Deployment or an Argo Rollout. */
const HASH_LABELS = [
  ["pod-template-hash", "Deployment"],
  ["rollouts-pod-template-hash", "Rollout"],
] as const;

export function findController({ ownerReferences }: KubeMeta): OwnerReference | null {
  return ownerReferences?.find(({ controller }) => controller === true) ?? null;
}

/** The kind of a pod's direct controller, such as "ReplicaSet". */
export function ownerKind({ metadata }: Pod): string | undefined {
  return findController(metadata)?.kind;
}

/** A Deployment's name from its ReplicaSet's, for events, which carry no labels. */
export function stripTemplateHash(replicaSet: string): string {
  return replicaSet.replace(/-[a-z0-9]+$/, "");
}

/** An ordinal, or random characters after a template's hash. Kubernetes generates no vowels. */
const POD_SUFFIX = /^-(\d+|([^aeiou-]{1,10}-)?[^aeiou-]{5})$/;

/** Whether a controller of the workload would give a pod this name, for events of a deleted pod. */
export function isNamedAfter(pod: string, workload: string): boolean {
  return pod.startsWith(workload) && POD_SUFFIX.test(pod.slice(workload.length));
}

/** The workload behind a pod's controller. A bare pod is its own owner. */
export function findPodOwner({ name, labels, owner }: OwnedPod): Owner {
  if (owner === null) return { kind: "Pod", name };
  for (const [label, kind] of owner.kind === "ReplicaSet" ? HASH_LABELS : []) {
    const hash = labels[label];
    if (typeof hash === "string" && owner.name.endsWith(`-${hash}`))
      return { kind, name: owner.name.slice(0, -hash.length - 1) };
  }
  // A CronJob suffixes each Job's name with its scheduled minute.
  const cronJob = owner.kind === "Job" ? /^(.+)-[23]\d{7}$/.exec(owner.name)?.[1] : undefined;
  return cronJob === undefined ? owner : { kind: "CronJob", name: cronJob };
}

/**
 * The owner as plans, journals and kits name it. They name a Rollout by its ReplicaSet and a CronJob
 * by its Job, and approvals and undos depend on those names.
 */
export function recordedOwner(pod: OwnedPod): Owner {
  // They also strip a Deployment's hash from the name of any other controller.
  const workload = findPodOwner({
    ...pod,
    owner: pod.owner && { ...pod.owner, kind: "ReplicaSet" },
  });
  return workload.kind === "Deployment" ? workload : (pod.owner ?? workload);
}

/** The recorded owner as "shop/web". */
export function podOwnerName(pod: Pod): string {
  const { namespace = "", name, labels } = pod.metadata;
  const owner = findController(pod.metadata);
  if (owner === null) return objectName(pod);
  return `${namespace}/${recordedOwner({ name, labels: labels ?? {}, owner }).name}`;
}

/** The owner as "shop/deployment/web". */
export function ownerKey(pod: OwnedPod & { readonly namespace: string }): string {
  const { kind, name } = findPodOwner(pod);
  return `${pod.namespace}/${kind.toLowerCase()}/${name}`;
}

/** The workload as "shop/web". Unlike `podOwnerName`, it names a Rollout the same in every release. */
export function podWorkloadName(pod: Pod): string {
  const { kind, name } = findWorkloadOwner(pod);
  return kind === "Rollout" ? `${pod.metadata.namespace ?? ""}/${name}` : podOwnerName(pod);
}

export function findWorkloadOwner({ metadata }: Pod): Owner {
  const { name, labels = {} } = metadata;
  return findPodOwner({ name, labels, owner: findController(metadata) });
}
