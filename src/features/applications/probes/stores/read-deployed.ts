// Reads the cluster's objects in which Firedrill looks for stores, such as databases, and for their
// logins. All other files in this folder only compute.

import { isStandIn } from "../../../../core/application/stand-in.ts";
import {
  controls,
  findWorkloadName,
  groupWorkloads,
  readObjects,
} from "../../../../core/application/workloads.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { isMirrorPod } from "../../../../core/kube/node-bound-pods.ts";
import {
  type EndpointSlice,
  type KubeObject,
  type KubeResource,
  objectName,
  type Pod,
  type Service,
} from "../../../../core/kube/objects.ts";
import { ownerKind, podWorkloadName } from "../../../../core/kube/pod-owner.ts";
import { hasPodFinished } from "../../../../core/kube/pod-status.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { isOwnPod } from "../../../../core/records/reach.ts";
import { compareText } from "../../../../util/compare.ts";

export interface DeployedWorkload {
  readonly name: string;
  /** Newest first, ready or not. Its template stands in while it has none. */
  readonly pods: readonly Pod[];
}

export interface Deployed {
  readonly workloads: readonly DeployedWorkload[];
  readonly services: readonly Service[];
  /** Those of Jobs too. */
  readonly pods: readonly Pod[];
}

export interface DataObject extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
}

/** The objects that are read only once a store was found, from which its access is worked out. */
export interface Details {
  readonly slices: readonly EndpointSlice[];
  /** Decoded. */
  readonly secrets: readonly DataObject[];
  readonly configMaps: readonly DataObject[];
}

type Kube = Pick<KubeClient, "list">;

/** Reads the cluster's workloads, Services and unfinished pods. */
export async function readDeployed(kube: Kube, signal: AbortSignal): Promise<Deployed> {
  const objects = await retryRead(() => readObjects(kube, signal), signal);
  const names = new Set(groupWorkloads(objects).map(({ name }) => name));
  const pods = objects.pods
    .filter((pod) => !hasPodFinished(pod))
    .toSorted((a, b) =>
      compareText(b.metadata.creationTimestamp ?? "", a.metadata.creationTimestamp ?? ""),
    );
  const running = Map.groupBy(
    pods.filter(
      (pod) => ownerKind(pod) !== "Job" && !isMirrorPod(pod) && (!isOwnPod(pod) || isStandIn(pod)),
    ),
    (pod) => findWorkloadName(pod, names) ?? podWorkloadName(pod),
  );
  const podless = objects.controllers
    .filter((controller) => !pods.some((pod) => controls(controller, pod)))
    .flatMap(({ object }) => {
      const { spec = {}, metadata } = object;
      if (running.has(objectName(object)) || ("replicas" in spec && spec.replicas === 0)) return [];
      const template = spec.template as Partial<Pod> | undefined;
      const labels = template?.metadata?.labels ?? {};
      return {
        name: objectName(object),
        pods: [{ ...template, metadata: { ...metadata, labels } }],
      };
    });
  const workloads = [...[...running].map(([name, own]) => ({ name, pods: own })), ...podless];
  return {
    workloads: workloads.toSorted((a, b) => compareText(a.name, b.name)),
    services: objects.services,
    pods,
  };
}

export async function readDetails(
  kube: Kube,
  namespaces: readonly string[],
  signal: AbortSignal,
): Promise<Details> {
  const list = async <T extends KubeObject>(resource: KubeResource, query = {}) => {
    const lists = await Promise.all(
      [...new Set(namespaces)].map((namespace) =>
        retryRead(() => kube.list<T>(resource, { namespace, ...query }, signal), signal),
      ),
    );
    return lists.flatMap(({ items }) => items);
  };
  const [slices, secrets, configMaps] = await Promise.all([
    list<EndpointSlice>("endpointslices"),
    // Helm's releases are large, and no pod reads them.
    list<DataObject>("secrets", { labelSelector: "owner notin (helm)" }),
    list<DataObject>("configmaps"),
  ]);
  return { slices, secrets: secrets.map(decodeSecret), configMaps };
}

function decodeSecret({ metadata, data = {} }: DataObject): DataObject {
  const entries = Object.entries(data).map(
    ([key, value]) => [key, Buffer.from(value, "base64").toString()] as const,
  );
  return { metadata, data: Object.fromEntries(entries) };
}
