// Follows each workload's replicas through a run: it journals the changes to their pods, and says
// at any moment whether they are steady, missing or crash-looping.
import { trackCrashes } from "../../../../core/application/track-crashes.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import { findWorkloadName } from "../../../../core/application/workloads.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import { ownerKind } from "../../../../core/kube/pod-owner.ts";
import { isLive, isPodHealthy } from "../../../../core/kube/pod-status.ts";
import { readWorkloadStatus } from "../../../../core/kube/workload-status.ts";
import type { Journal } from "../../../../journal/journal.ts";
import { assessReplicas, type ReplicaState } from "./assess-replicas.ts";
import { findController, listOwnKind, type MirrorWorkloads } from "./mirror-workloads.ts";
import { recordPodChanges } from "./record-pod-changes.ts";

export interface ReplicaReading {
  readonly workload: string;
  readonly state: ReplicaState;
  readonly ready: number;
  readonly desired: number;
}

export interface FollowedReplicas extends Disposable {
  /** Follows a workload that a release has added. `traits` are its name and settings. */
  readonly add: (traits: WorkloadTraits) => void;
  readonly isCurrent: () => boolean;
  readonly read: () => readonly ReplicaReading[];
  readonly refresh: (signal: AbortSignal) => Promise<void>;
  /** Journals the changes that wait for their batch. */
  readonly flush: () => void;
}

/** Starts following. `victims`, the pods and nodes that the drill broke, grows during the run. */
export function followReplicas(
  kube: KubeClient,
  journal: Journal,
  initial: readonly WorkloadTraits[],
  victims: ReadonlySet<string>,
  mirrorWorkloads: MirrorWorkloads,
): FollowedReplicas {
  const workloads = [...initial];
  const names = new Set(workloads.map(({ name }) => name));
  const crashes = trackCrashes();
  const recorder = recordPodChanges(journal, () => mirrored.pods.isInSight());
  const firstPods = new Map<string, readonly Pod[]>();
  const update = (): void => {
    const byWorkload = Map.groupBy(mirrored.pods.list(), (pod) => findWorkloadName(pod, names));
    for (const traits of workloads) {
      const { name } = traits;
      const own = byWorkload.get(name) ?? [];
      if (!firstPods.has(name)) firstPods.set(name, own.filter(isLive));
      crashes.update(name, own, countDesired(traits), journal.nowMs());
      recorder.update(name, crashes.listObservedPods(name));
    }
  };
  const mirrored = mirrorWorkloads(kube, initial, update);
  const countDesired = (traits: WorkloadTraits): number => {
    const found = findController(mirrored, traits);
    return found === undefined
      ? traits.replicas
      : readWorkloadStatus(found.kind, found.object).desired;
  };
  const mirrors = [mirrored.pods, ...mirrored.controllers.values()];
  const isCurrent = (): boolean => mirrors.every((mirror) => mirror.isCurrent());
  const findState = (traits: WorkloadTraits): ReplicaState => {
    const { name, replicas } = traits;
    const first = firstPods.get(name) ?? [];
    if (!isCurrent()) return "unread";
    if (initial.includes(traits) && first.filter(isPodHealthy).length < Math.max(1, replicas))
      return "unjudged";
    if (crashes.isCrashLooping(name, journal.nowMs())) return "crash-looping";
    const controller = findController(mirrored, traits);
    const isDeleted = controller === undefined && listOwnKind(traits).length > 0;
    const mayBeRescaled = controller === undefined && mirrored.mayOperatorsRescale;
    const isManaged = !isDeleted && !mayBeRescaled && first.every(isReplaceable);
    const [observedPods, desired] = [crashes.listObservedPods(name), countDesired(traits)];
    return assessReplicas(
      { observedPods, desired, controller, isManaged, victims },
      journal.nowMs(),
    );
  };
  return {
    add: (traits) => {
      workloads.push(traits);
      names.add(traits.name);
      update();
    },
    isCurrent,
    flush: recorder.flush,
    read: () =>
      workloads.map((traits) => ({
        workload: traits.name,
        state: findState(traits),
        ready: crashes.listObservedPods(traits.name).filter(({ pod }) => isPodHealthy(pod)).length,
        desired: countDesired(traits),
      })),
    refresh: async (signal) => {
      await Promise.all(mirrors.map((mirror) => mirror.refresh(signal)));
    },
    [Symbol.dispose]: () => {
      for (const each of [...mirrors, recorder]) each[Symbol.dispose]();
    },
  };
}

/** Whether a lost pod is replaced. A bare pod is not, and an operator's task may end by itself. */
function isReplaceable(pod: Pod): boolean {
  return ownerKind(pod) !== undefined && (pod.spec?.restartPolicy ?? "Always") === "Always";
}
