// Follows owner references up from the pods, to the custom resources that own them, such as an Argo
// Rollout. An upgrade or rollback waits for these too, and not only for their pods.

import { controls } from "../../../../core/application/workloads.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { KubeObject, OwnerReference, Pod, Workload } from "../../../../core/kube/objects.ts";
import { findController } from "../../../../core/kube/pod-owner.ts";
import { ownField, parseJson } from "../../../../util/json.ts";
import { type ClusterObjects, isOwnedBy } from "../readiness.ts";

/** Operators nest their resources, as Knative does with three levels. */
const MAX_LEVELS = 5;
const BUILT_IN = /^(?:v1|apps\/v1|batch\/v1)$/;

export interface CustomResource extends KubeObject {
  readonly spec?: unknown;
  readonly status?: unknown;
}

/** A custom resource that owns pods, directly or through other objects. */
export interface PodOwner {
  readonly object: CustomResource;
  readonly pods: readonly Pod[];
  readonly replicaSets: readonly Workload[];
}

export type ReadOwners = (
  objects: ClusterObjects,
  signal: AbortSignal,
) => Promise<readonly PodOwner[]>;

/**
 * Returns a function that finds the custom resources that own pods. An owner that can't be read is
 * left out, so only its pods are waited for.
 */
export function createOwnerReader(kube: Pick<KubeClient, "raw">): ReadOwners {
  const paths = new Map<string, string>();
  const getItems = async (path: string, field: string, signal: AbortSignal) => {
    const { status, body } = await kube.raw(path, {}, signal);
    const items = status === 200 ? ownField(parseJson(body), field) : undefined;
    return Array.isArray(items) ? (items as readonly unknown[]) : [];
  };
  const listKind = async (reference: OwnerReference, signal: AbortSignal) => {
    const { apiVersion, kind } = reference;
    if (!paths.has(kindKey(reference)))
      for (const resource of await getItems(`/apis/${apiVersion}`, "resources", signal)) {
        const name = String(ownField(resource, "name"));
        if (ownField(resource, "kind") === kind && !name.includes("/"))
          paths.set(kindKey(reference), `/apis/${apiVersion}/${name}`);
      }
    const path = paths.get(kindKey(reference));
    const items = path === undefined ? [] : await getItems(path, "items", signal);
    return items.map((item): CustomResource => ({ ...(item as CustomResource), apiVersion, kind }));
  };
  return async (objects, signal) => {
    const { workloads, replicaSets, pods } = objects;
    const lasting = pods.filter((pod) => !isOwnedBy(pod, "Job"));
    const found: CustomResource[] = [];
    const listed = new Set<string>();
    let level: readonly KubeObject[] = [
      ...workloads.map(({ object }) => object),
      ...replicaSets,
      ...lasting,
    ];
    const known = new Map<string | undefined, CustomResource>();
    for (let depth = 0; depth < MAX_LEVELS && level.length > 0; depth++) {
      const references = level.flatMap((object) => findCustomParent(object) ?? []);
      for (const reference of references.filter((each) => !listed.has(kindKey(each)))) {
        if (listed.has(kindKey(reference))) continue;
        listed.add(kindKey(reference));
        for (const each of await listKind(reference, signal)) known.set(each.metadata.uid, each);
      }
      level = [...new Set(references.flatMap(({ uid }) => known.get(uid) ?? []))].filter(
        (each) => !found.includes(each),
      );
      found.push(...level);
    }
    return attachPods(found, { ...objects, pods: lasting });
  };
}

/**
 * Names the workload whose template the owner runs, as with a Rollout's `workloadRef` or a Flagger
 * Canary's `targetRef`. Empty if there is none.
 */
export function findTemplateSource({ object: { metadata, spec } }: PodOwner): string {
  const name = ownField(ownField(spec, "workloadRef") ?? ownField(spec, "targetRef"), "name");
  return typeof name === "string" ? `${metadata.namespace}/${name}` : "";
}

/**
 * Finds an object's controller, or else its first owner: Strimzi owns its objects without being
 * their controller.
 */
function findParent(metadata: KubeObject["metadata"]): OwnerReference | undefined {
  return findController(metadata) ?? metadata.ownerReferences?.[0];
}

function kindKey({ apiVersion, kind }: OwnerReference): string {
  return `${apiVersion} ${kind}`;
}

function findCustomParent({ metadata }: KubeObject): OwnerReference | undefined {
  const owner = findParent(metadata);
  return owner?.apiVersion === undefined || BUILT_IN.test(owner.apiVersion) ? undefined : owner;
}

function attachPods(
  owners: readonly CustomResource[],
  { workloads, replicaSets, pods }: ClusterObjects,
): readonly PodOwner[] {
  if (owners.length === 0) return [];
  const between = [...workloads.map(({ object }) => object), ...replicaSets, ...owners];
  const byUid = new Map(between.map((object) => [object.metadata.uid, object]));
  const listAncestors = (pod: Pod): readonly KubeObject[] => {
    // A Deployment's ReplicaSets are not listed, so its pods are matched to it by name.
    const direct = workloads.find((workload) => controls(workload, pod))?.object;
    const chain: KubeObject[] = [direct ?? pod];
    for (const { metadata } of chain) {
      const parent = byUid.get(findParent(metadata)?.uid ?? "");
      if (parent !== undefined && !chain.includes(parent)) chain.push(parent);
    }
    return chain;
  };
  const pairs = pods.flatMap((pod) => listAncestors(pod).map((owner) => ({ pod, owner })));
  const byOwner = Map.groupBy(pairs, ({ owner }) => owner);
  return owners.map((object) => ({
    object,
    pods: (byOwner.get(object) ?? []).map(({ pod }) => pod),
    replicaSets: replicaSets.filter(
      ({ metadata }) => findController(metadata)?.uid === object.metadata.uid,
    ),
  }));
}
