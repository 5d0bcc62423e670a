// When a container counts as one that keeps crashing. The kubelet restarts it at once, then after
// 10 s and 20 s, and then waits 40 s.
import { wallNow } from "../../../util/clock.ts";
import type { ContainerStatus, Pod } from "../objects.ts";
import { listContainerStatuses } from "../pod-status.ts";

/**
 * Crashes of a pod during a drill, and the time that they must span. A fault can cause a few quick
 * crashes, and a crash loop fails the drill.
 */
export const CRASH_LOOP = { crashes: 3, forMs: 60_000 };

/** The limits outside drills, which differ on purpose. */
export const CRASH_LIMITS = {
  /**
   * Restarts before a deployment names the crashes as its trouble. An application that starts
   * before its database crashes a few times, and then works.
   */
  deployment: 3,
  /** Exits before an upgrade gives up, which takes about 40 s. The last has no restart yet. */
  upgrade: 4,
  /** Restarts before a restored pod counts as broken. Its database may be restored after it. */
  restore: 5,
} as const;

/** Whether a container waits with this reason because the kubelet delays its next restart. */
export function isBackingOff(reason: string | null | undefined): boolean {
  return reason === "CrashLoopBackOff";
}

/** Whether a container is unready, and has been restarted at least `limit` times. */
export function keepsRestarting({ ready, restartCount }: ContainerStatus, limit: number): boolean {
  return !ready && restartCount >= limit;
}

/** Restarts of all of a pod's containers, including init containers. */
export function countRestarts(pod: Pod): number {
  return listContainerStatuses(pod).reduce((sum, { restartCount }) => sum + restartCount, 0);
}

/**
 * Counts the containers that have exited and wait for a restart. An init container that has done
 * its work is terminated too, but counts as ready.
 */
export function countStopped(pod: Pod): number {
  return listContainerStatuses(pod).filter(
    ({ ready, state }) =>
      !ready && (state?.terminated !== undefined || isBackingOff(state?.waiting?.reason)),
  ).length;
}

/** A container that ran for longer than this before it exited is not in a loop. */
const MAX_LOOP_RUN_MS = 120_000;
const OUTLIVE_MS = 10_000;
/** SIGKILL, as from a drill, or from the kubelet after a failed liveness probe. */
const KILLED = 137;

/**
 * Whether a running container may be between two crashes: its last run was short, and this one has
 * not clearly outlived it. Without a readiness probe, such a pod is ready for a while.
 */
export function mayCrashAgain(pod: Pod): boolean {
  return listContainerStatuses(pod).some(({ name, restartCount, state, lastState }) => {
    const { startedAt = "", finishedAt = "", exitCode, reason } = lastState?.terminated ?? {};
    const failsProbe =
      restartCount >= CRASH_LOOP.crashes &&
      pod.spec?.containers?.some((each) => each.name === name && each.livenessProbe) === true;
    if (exitCode === KILLED && reason !== "OOMKilled" && !failsProbe) return false;
    const ranMs = Date.parse(finishedAt) - Date.parse(startedAt);
    const runsMs = wallNow().getTime() - Date.parse(state?.running?.startedAt ?? "");
    return ranMs < MAX_LOOP_RUN_MS && runsMs < 2 * ranMs + OUTLIVE_MS;
  });
}
