// Reads the Kubernetes objects that an upgrade or rollback may change, to compare them before and
// after it. Such a "snapshot" is not an etcd backup. It holds Secrets' values, so it must stay in
// memory.

import { withoutKind } from "../../../../core/application/selection.ts";
import { type Autoscaler, readTraits } from "../../../../core/application/traits.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import { findWorkloadName, listDeployedWorkloads } from "../../../../core/application/workloads.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { isBeingDeleted } from "../../../../core/kube/deletion.ts";
import {
  type KubeObject,
  type KubeResource,
  objectName,
  type Pod,
  type Service,
} from "../../../../core/kube/objects.ts";
import { findWorkloadOwner } from "../../../../core/kube/pod-owner.ts";
import { podReferences } from "../../../../core/kube/pod-references.ts";
import { isLive } from "../../../../core/kube/pod-status.ts";
import { listWorkloads, WORKLOAD_KINDS } from "../../../../core/kube/workload-status.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { isTwin, type NetworkPolicy } from "../../core/network-policy.ts";
import { listIfAllowed } from "../../probes/list-if-allowed.ts";
import { readRules } from "../../probes/routes/read-rules.ts";
import type { Rule } from "../../probes/routes/rule.ts";

export interface Claim extends KubeObject {
  readonly spec?: { readonly volumeName?: string };
}

interface Secret extends KubeObject {
  readonly type?: string;
  readonly data?: Readonly<Record<string, string>>;
}

interface ConfigMap extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
  readonly binaryData?: Readonly<Record<string, string>>;
}

export interface RunningWorkload {
  /** Its name and settings. */
  readonly traits: WorkloadTraits;
  /** Ready or not. */
  readonly pods: readonly Pod[];
  readonly claims: readonly string[];
}

/** The cluster's objects at one moment. All keys are "NAMESPACE/NAME". */
export interface Snapshot {
  readonly workloads: ReadonlyMap<string, RunningWorkload>;
  /** The replicas that each controller wants, even if it has no pod. */
  readonly wanted: ReadonlyMap<string, number>;
  readonly claims: ReadonlyMap<string, Claim>;
  readonly secrets: ReadonlyMap<string, Secret>;
  readonly configMaps: ReadonlyMap<string, ConfigMap>;
  readonly services: ReadonlyMap<string, Service>;
  readonly rules: readonly Rule[];
  /** Empty if the user may not list them. */
  readonly policies: readonly NetworkPolicy[];
}

/** The kinds whose pods only wait for the garbage collector once their controller is gone. */
const CONTROLLED = new Set(["Deployment", "StatefulSet", "DaemonSet"]);

/**
 * Takes a snapshot. With `earlier`, it leaves out the workloads whose controller has gone since.
 */
export async function readSnapshot(
  kube: KubeClient,
  signal: AbortSignal,
  earlier?: Snapshot,
): Promise<Snapshot> {
  const read = async <T extends KubeObject>(
    resource: KubeResource,
  ): Promise<ReadonlyMap<string, T>> => {
    const { items } = await retryRead(() => kube.list<T>(resource, {}, signal), signal);
    const lasting = items.filter((object) => !isBeingDeleted(object));
    return new Map(lasting.map((each) => [objectName(each), each]));
  };
  const [
    deployed,
    controllers,
    pods,
    autoscalers,
    claims,
    secrets,
    configMaps,
    services,
    { rules },
    policies,
  ] = await Promise.all([
    retryRead(() => listDeployedWorkloads(kube, signal), signal),
    retryRead(() => listWorkloads(kube, { kinds: WORKLOAD_KINDS }, signal), signal),
    read<Pod>("pods"),
    read<Autoscaler>("horizontalpodautoscalers"),
    read<Claim>("persistentvolumeclaims"),
    read<Secret>("secrets"),
    read<ConfigMap>("configmaps"),
    read<Service>("services"),
    readRules(kube, signal),
    listIfAllowed<NetworkPolicy>(kube, "networkpolicies", signal),
  ]);
  const wanted = new Map(
    controllers.map(({ object }) => [objectName(object), object.spec?.replicas ?? 1]),
  );
  // A Rollout may take its template from a Deployment of the same name, which has no replicas.
  for (const { name, controller, pods: ready } of deployed)
    if (controller === undefined && ready.length > 0 && ready.every(isOfRollout))
      wanted.delete(name);
  const names = new Set(deployed.map(({ name }) => name));
  const running = deployed
    .filter(({ name }) => wanted.get(name) !== 0)
    .filter(
      ({ name, controller }) =>
        controller !== undefined ||
        !CONTROLLED.has(earlier?.workloads.get(name)?.traits.kind ?? ""),
    )
    .map((workload): readonly [string, RunningWorkload] => {
      const { name, controller } = workload;
      const own = [...pods.values()].filter(
        (pod) => isLive(pod) && findWorkloadName(pod, names) === name,
      );
      // The template also names the claim of a pod that is being replaced.
      const mounted = [controller?.object, ...own]
        .flatMap(podReferences)
        .filter(({ kind }) => kind === "PersistentVolumeClaim")
        .map((claim) => `${name.split("/")[0]}/${claim.name}`);
      const traits = readTraits(workload, [], [...autoscalers.values()]);
      return [name, { traits, pods: own, claims: [...new Set(mounted)] }];
    });
  return {
    workloads: new Map(running),
    wanted,
    claims,
    secrets,
    configMaps,
    services,
    rules,
    policies: (policies ?? []).filter((policy) => !isTwin(policy)),
  };
}

function isOfRollout(pod: Pod): boolean {
  return findWorkloadOwner(pod).kind === "Rollout";
}

/** Whether a workload was removed or scaled to zero, rather than unable to create a pod. */
export function isAbsent({ workloads, wanted }: Snapshot, workload: string): boolean {
  return !workloads.has(workload) && (wanted.get(withoutKind(workload)) ?? 0) === 0;
}
