// Finds unfinished rollouts, and tells those that are moving from those that are stuck. A stuck one
// may stay so for weeks, and changes nothing during a drill.

import { getObjects } from "../../../core/kube/api-signs.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import {
  CRASH_LIMITS,
  isBackingOff,
  keepsRestarting,
} from "../../../core/kube/containers/crash-loop.ts";
import {
  isFinalImageFailure,
  isImageFailure,
} from "../../../core/kube/containers/image-failure.ts";
import { selectorMatches } from "../../../core/kube/label-selector.ts";
import {
  type DaemonSet,
  findCondition,
  objectName,
  type Pod,
  type Workload,
} from "../../../core/kube/objects.ts";
import { listContainerStatuses } from "../../../core/kube/pod-status.ts";
import { say, type Text } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { wallNow } from "../../../util/clock.ts";
import { mapAtOnce } from "../../../util/map-at-once.ts";

/** A Deployment's default progress deadline. The other kinds have none. */
const STUCK_AFTER_MS = 600_000;
const WAITING_MS = 300_000;
const LISTS_AT_ONCE = 4;

interface Listed {
  readonly deployments?: readonly Workload[] | undefined;
  readonly daemonSets?: readonly DaemonSet[] | undefined;
  readonly statefulSets?: readonly Workload[] | undefined;
}

export async function findRollouts(
  kube: KubeClient,
  { deployments = [], daemonSets = [], statefulSets = [] }: Listed,
  signal: AbortSignal,
): Promise<{ readonly moving: readonly Text[]; readonly stuck: readonly Text[] }> {
  const unfinished = [
    ...deployments.filter(isDeploying).map((object) => ({ kind: "Deployment", object })),
    ...daemonSets.filter(isReplacingPods).map((object) => ({ kind: "DaemonSet", object })),
    ...statefulSets.filter(isUpdating).map((object) => ({ kind: "StatefulSet", object })),
  ];
  const judged = await mapAtOnce(unfinished, LISTS_AT_ONCE, async ({ kind, object }) => ({
    kind,
    name: objectName(object),
    isStuck: await hasStopped(kube, object, signal),
  }));
  signal.throwIfAborted();
  return {
    moving: judged.flatMap(({ kind, name, isStuck }) =>
      isStuck ? [] : say`${kind} ${name} is being rolled out`,
    ),
    stuck: judged.flatMap(({ kind, name, isStuck }) =>
      isStuck ? say`the rollout of ${kind} ${name} is stuck` : [],
    ),
  };
}

/** A rollout whose pods can't be read counts as moving. */
async function hasStopped(
  kube: KubeClient,
  object: Workload | DaemonSet,
  signal: AbortSignal,
): Promise<boolean> {
  if (isUnobserved(object)) return false;
  const conditions = getObjects(object, "status", "conditions");
  if (conditions.some(({ reason }) => reason === "ProgressDeadlineExceeded")) return true;
  const { namespace = "", creationTimestamp } = object.metadata;
  const list = await orUnknown(kube.list<Pod>("pods", { namespace, cached: true }, signal));
  if (list === null) return false;
  const pods = list.items
    .filter(({ metadata }) => selectorMatches(object.spec?.selector, metadata.labels))
    .toSorted((a, b) =>
      (a.metadata.creationTimestamp ?? "").localeCompare(b.metadata.creationTimestamp ?? ""),
    );
  const newest = pods.at(-1);
  if (newest !== undefined && cannotStart(newest)) return true;
  const times = [
    creationTimestamp,
    ...pods.map(({ metadata }) => metadata.deletionTimestamp ?? metadata.creationTimestamp),
  ];
  return times.every((time) => wallNow().getTime() - Date.parse(time ?? "") > STUCK_AFTER_MS);
}

/** A young pod may only be waiting for an autoscaler's node, or for a registry to answer. */
function cannotStart(pod: Pod): boolean {
  const ageMs = wallNow().getTime() - Date.parse(pod.metadata.creationTimestamp ?? "");
  const isOld = ageMs > WAITING_MS;
  return (
    (isOld && findCondition(pod, "PodScheduled")?.reason === "Unschedulable") ||
    listContainerStatuses(pod).some((status) => {
      const { reason = "", message = "" } = status.state?.waiting ?? {};
      return (
        isBackingOff(reason) ||
        (isOld ? isImageFailure(reason) : isFinalImageFailure(reason, message)) ||
        keepsRestarting(status, CRASH_LIMITS.deployment)
      );
    })
  );
}

function isDeploying(deployment: Workload): boolean {
  const { spec, status } = deployment;
  if (isEmpty(deployment) || spec?.paused === true) return false;
  return (
    isUnobserved(deployment) ||
    (status?.updatedReplicas ?? 0) < (spec?.replicas ?? 1) ||
    (status?.replicas ?? 0) > (status?.updatedReplicas ?? 0)
  );
}

function isReplacingPods(set: DaemonSet): boolean {
  const { updatedNumberScheduled = 0, desiredNumberScheduled = 0 } = set.status ?? {};
  return (
    set.spec?.updateStrategy?.type !== "OnDelete" &&
    (isUnobserved(set) || updatedNumberScheduled < desiredNumberScheduled)
  );
}

/** With a partition some replicas stay old on purpose. */
function isUpdating(set: Workload): boolean {
  const { type, rollingUpdate } = set.spec?.updateStrategy ?? {};
  if (isEmpty(set) || type === "OnDelete" || (rollingUpdate?.partition ?? 0) > 0) return false;
  const { currentRevision, updateRevision } = set.status ?? {};
  return isUnobserved(set) || currentRevision !== updateRevision;
}

function isEmpty({ spec, status }: Workload): boolean {
  return spec?.replicas === 0 && (status?.replicas ?? 0) === 0;
}

/** Whether its controller has yet to observe the current generation. */
function isUnobserved({ metadata, status }: Workload | DaemonSet): boolean {
  return (status?.observedGeneration ?? 0) < (metadata.generation ?? 0);
}
