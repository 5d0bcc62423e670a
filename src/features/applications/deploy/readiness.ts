// Lists the workloads, Jobs and pods that are not ready after an install or upgrade, and the reason
// that each is stuck. It only computes, from objects that the caller has read.

import { isCreationFailure } from "../../../core/kube/containers/container-failure.ts";
import { CRASH_LIMITS, keepsRestarting } from "../../../core/kube/containers/crash-loop.ts";
import {
  isFinalImageFailure,
  isImageFailure,
} from "../../../core/kube/containers/image-failure.ts";
import { isBeingDeleted } from "../../../core/kube/deletion.ts";
import { findJobFailure, type Job } from "../../../core/kube/job-status.ts";
import { selectorMatches } from "../../../core/kube/label-selector.ts";
import {
  findCondition,
  type KubeObject,
  objectName,
  type Pod,
  type Workload,
} from "../../../core/kube/objects.ts";
import { podWorkloadName } from "../../../core/kube/pod-owner.ts";
import {
  hasPodSucceeded,
  isPodHealthy,
  listContainerStatuses,
} from "../../../core/kube/pod-status.ts";
import { isRolledOut } from "../../../core/kube/rollout.ts";
import { type FoundWorkload, readWorkloadStatus } from "../../../core/kube/workload-status.ts";
import { compareText } from "../../../util/compare.ts";
import type { ErrorLine } from "./failures/error-line.ts";

export interface ClusterObjects {
  readonly workloads: readonly FoundWorkload[];
  /** Only those that no Deployment owns, such as an operator's. */
  readonly replicaSets: readonly Workload[];
  readonly jobs: readonly Job[];
  readonly pods: readonly Pod[];
  /** Until then, a pod that no node can run may only be waiting for the network plugin. */
  readonly areNodesReady: boolean;
}

/** A workload, Job or pod that is not ready. */
export interface Waiting {
  readonly object: KubeObject;
  /** "shop/web" */
  readonly name: string;
  /** Its pod that shows best why; undefined if it has none. */
  readonly pod: Pod | undefined;
  readonly trouble: Trouble | null;
  /** Only from a `FailureWatch`. */
  readonly failedLog?: FailedLog;
}

/** The end of a failed container's log. It is not masked yet, so it must stay in memory. */
export interface FailedLog {
  readonly pod: string;
  readonly container: string;
  readonly text: string;
  readonly error: ErrorLine["type"] | undefined;
}

/** The reason that a workload, Job or pod is stuck. */
export interface Trouble {
  readonly type: "image" | "config" | "crash" | "placement" | "creation" | "failed" | "degraded";
  /** Kubernetes' own words. */
  readonly message: string;
  readonly container?: string;
  /** Waiting can't help. */
  readonly isFinal: boolean;
}

const CONTROLLERS = ["ReplicaSet", "StatefulSet", "DaemonSet", "Job"];

/** Lists the workloads, Jobs and pods that are not ready, each with its trouble if it is stuck. */
export function listWaiting(objects: ClusterObjects): readonly Waiting[] {
  const { workloads, replicaSets, jobs, areNodesReady } = objects;
  const pods = objects.pods.filter((pod) => !isBeingDeleted(pod));
  const describe = (object: KubeObject, own: readonly Pod[]): Waiting => {
    const unready = own.filter((pod) => !isReadyOrDone(pod));
    const pod = unready.find((each) => findTrouble(each, areNodesReady) !== null) ?? unready[0];
    const trouble = findOwnTrouble(object) ?? (pod && findTrouble(pod, areNodesReady)) ?? null;
    return { object, name: objectName(object), pod, trouble };
  };
  const byNamespace = Map.groupBy(pods, ({ metadata }) => metadata.namespace);
  const beside = ({ metadata }: KubeObject): readonly Pod[] =>
    byNamespace.get(metadata.namespace) ?? [];
  const rolling = workloads
    .filter((workload) => !isRolledOut(workload))
    .map((workload) => describe(workload.object, currentPods(workload, beside(workload.object))));
  const scaling = replicaSets.flatMap((set) => {
    const own = beside(set).filter((pod) => isOwnedBy(pod, "ReplicaSet", set.metadata.name));
    if (own.filter(isReadyOrDone).length >= (set.spec?.replicas ?? 1)) return [];
    return { ...describe(set, own), ...(own[0] && { name: podWorkloadName(own[0]) }) };
  });
  const running = jobs
    .filter((job) => !isOwnedBy(job, "CronJob") && !hasCondition(job, "Complete"))
    .filter(({ spec }) => spec?.suspend !== true)
    .map((job) =>
      describe(
        job,
        beside(job).filter((pod) => isOwnedBy(pod, "Job", job.metadata.name)),
      ),
    );
  // Operators own their pods directly.
  const others = pods
    .filter((pod) => !isReadyOrDone(pod) && !CONTROLLERS.some((kind) => isOwnedBy(pod, kind)))
    .map((pod) => describe(pod, [pod]));
  return [...rolling, ...scaling, ...running, ...others];
}

export function isReadyOrDone(pod: Pod): boolean {
  return isPodHealthy(pod) || hasPodSucceeded(pod);
}

/**
 * Lists the pods of a workload's newest version. Pods of an earlier version may stay broken until
 * their replacements are ready.
 */
function currentPods({ kind, object }: FoundWorkload, pods: readonly Pod[]): readonly Pod[] {
  if (!readWorkloadStatus(kind, object).observed) return [];
  const own = pods.filter((pod) => selectorMatches(object.spec?.selector, pod.metadata.labels));
  const created = ({ metadata }: Pod): string => metadata.creationTimestamp ?? "";
  const newestFirst = own.toSorted((a, b) => compareText(created(b), created(a)));
  const version = (pod: Pod | undefined): string | undefined =>
    pod?.metadata.labels?.["pod-template-hash"];
  return newestFirst.filter((pod) => version(pod) === version(newestFirst[0]));
}

export function isOwnedBy({ metadata }: KubeObject, kind: string, name?: string): boolean {
  return (metadata.ownerReferences ?? []).some(
    (owner) => owner.kind === kind && (name ?? owner.name) === owner.name,
  );
}

function hasCondition(object: Job, type: string): boolean {
  return findCondition(object, type)?.status === "True";
}

function findOwnTrouble(object: Job): Trouble | null {
  const message = (type: string): string => findCondition(object, type)?.message ?? type;
  const failure = findJobFailure(object);
  if (failure !== undefined)
    return { type: "failed", message: message(failure.type), isFinal: true };
  return hasCondition(object, "ReplicaFailure")
    ? { type: "creation", message: message("ReplicaFailure"), isFinal: false }
    : null;
}

function findTrouble(pod: Pod, areNodesReady: boolean): Trouble | null {
  const scheduled = findCondition(pod, "PodScheduled");
  if (scheduled?.status === "False" && areNodesReady)
    return { type: "placement", message: scheduled.message ?? "", isFinal: false };

  for (const status of listContainerStatuses(pod)) {
    const { reason = "", message = reason } = status.state?.waiting ?? {};
    const about = { container: status.name, message };
    if (isImageFailure(reason))
      return { type: "image", ...about, isFinal: isFinalImageFailure(reason, message) };
    if (isCreationFailure(reason)) return { type: "config", ...about, isFinal: false };
    if (keepsRestarting(status, CRASH_LIMITS.deployment))
      return { type: "crash", ...about, isFinal: false };
  }
  return null;
}
