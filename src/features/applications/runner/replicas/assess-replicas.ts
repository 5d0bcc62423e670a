// Decides whether a workload's replicas are back and steady after a fault, and whether they are
// still worth waiting for.

import { isCutOff, type ObservedPod } from "../../../../core/application/observed-pod.ts";
import { countStopped } from "../../../../core/kube/containers/crash-loop.ts";
import { objectName } from "../../../../core/kube/objects.ts";
import { isLive, isPodHealthy } from "../../../../core/kube/pod-status.ts";
import { findRolloutBlocker, isRolledOut } from "../../../../core/kube/rollout.ts";
import type { FoundWorkload } from "../../../../core/kube/workload-status.ts";

/** The time that a pod must stay ready. Without a readiness probe, it is ready between crashes. */
const QUIET_MS = { probed: 1000, unprobed: 5000, crashed: 15_000, max: 60_000 };
/** The time that a running pod gets to recover once all else is back. A liveness probe needs less. */
export const STALLED_MS = 90_000;

/**
 * How far a workload has recovered.
 * - `short`: it lacks a ready pod.
 * - `stalled`: its pods run on, but none is ready any more.
 * - `settling`: all are ready, but not for long enough, or its rollout goes on.
 * - `unjudged`: it was broken before the fault, or nothing would bring its pods back.
 */
export type ReplicaState =
  "steady" | "settling" | "short" | "stalled" | "crash-looping" | "unjudged" | "unread";

/** A workload's pods and controller, as the run has followed them. */
export interface Replicas {
  readonly observedPods: readonly ObservedPod[];
  readonly desired: number;
  readonly controller: FoundWorkload | undefined;
  /** Whether the pods that it loses are replaced. */
  readonly isManaged: boolean;
  /** Pods and nodes that the drill broke, which explains one crash. */
  readonly victims: ReadonlySet<string>;
}

export function assessReplicas(replicas: Replicas, nowMs: number): ReplicaState {
  const { desired, controller, isManaged, victims } = replicas;
  const observedPods = replicas.observedPods.filter(({ pod }) => isLive(pod));
  if (!isManaged && observedPods.length < desired) return "unjudged";
  const ready = observedPods.filter(({ pod }) => isPodHealthy(pod));
  if (ready.length < desired) {
    const runsOn = observedPods.every(
      ({ pod, hasBeenReady }) => hasBeenReady && countStopped(pod) === 0 && !isCutOff(pod),
    );
    return ready.length === 0 && observedPods.length >= desired && runsOn ? "stalled" : "short";
  }
  if (
    ready.some(
      (observed) => nowMs - (observed.readySinceMs ?? nowMs) < requiredQuietMs(observed, victims),
    )
  )
    return "settling";
  if (controller === undefined || isRolledOut(controller)) return "steady";
  // A small cluster's lack of room for a surge pod says nothing about the workload.
  if (
    findRolloutBlocker(
      controller.object,
      replicas.observedPods.map(({ pod }) => pod),
    ) !== undefined
  )
    return "steady";
  const isStuck = observedPods.some(
    ({ hasBeenReady, startedAtMs }) => !hasBeenReady && nowMs - startedAtMs > STALLED_MS,
  );
  return isStuck ? "unjudged" : "settling";
}

function requiredQuietMs(
  { pod, crashes, lastCrashAtMs, failedStartAtMs }: ObservedPod,
  victims: ReadonlySet<string>,
): number {
  const isVictim = victims.has(objectName(pod)) || victims.has(pod.spec?.nodeName ?? "");
  if (crashes > Number(isVictim)) {
    const livedMs = (lastCrashAtMs ?? 0) - failedStartAtMs;
    return Math.min(QUIET_MS.max, QUIET_MS.crashed + (Number.isFinite(livedMs) ? livedMs : 0));
  }
  const isProbed = pod.spec?.containers?.some(({ readinessProbe }) => readinessProbe !== undefined);
  return isProbed === true ? QUIET_MS.probed : QUIET_MS.unprobed;
}
