// Restarts workloads as `kubectl rollout restart` does, and waits until their old pods are gone.

import { type CrashTracker, trackCrashes } from "../../core/application/track-crashes.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { isLive, isPodHealthy } from "../../core/kube/pod-status.ts";
import type { OpOf } from "../../core/operations/index.ts";
import {
  type RestartEvidence,
  restartedName,
  type UnfinishedRollout,
} from "../../core/operations/workloads.ts";
import { monoMs } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";
import { mapAtOnce } from "../../util/map-at-once.ts";
import { pollAtLeastOnce } from "../../util/poll.ts";
import { beginRollout, type Restarted } from "./begin-rollout.ts";

type RestartOp = OpOf<"kube.restart">;

/** More rollouts at once would starve a small machine, and requests would time out for that. */
const MAX_AT_ONCE = 4;
const POLL_MS = 250;
/** Old pods that are still stopping free their room well within this time. */
const UNSCHEDULABLE_MS = 15_000;
/** A slow worker must not use up the time of the workloads behind it. */
const WORKER_TURN_MS = 30_000;

interface Restart {
  readonly op: RestartOp;
  readonly kube: KubeClient;
  readonly signal: AbortSignal;
  readonly untilMs: number;
  readonly crashes: CrashTracker;
  /** The last time that any workload had a stopping pod, whose room a new pod may need. */
  stoppingAtMs: number;
}

export function describeRestart({ workloads, timeoutMs }: RestartOp): string {
  const patched = workloads
    .filter(({ resource }) => resource !== "pods")
    .map(({ resource, name, namespace }) => `${resource}/${name} in ${namespace}`);
  const deleted = workloads
    .filter(({ resource }) => resource === "pods")
    .map(({ name, namespace }) => `${name} in ${namespace}`);
  return [
    patched.length > 0 && `PATCH ${patched.join(", ")}: annotation restartedAt on the pod template`,
    deleted.length > 0 && `DELETE the pods of ${deleted.join(", ")}, one at a time`,
    `wait until the old pods are gone or ${formatDuration(timeoutMs)} are over`,
  ]
    .filter((call) => call !== false)
    .join("; ");
}

/**
 * Restarts the workloads. Stores go last, because a client's own restart would hide that it never
 * reconnects.
 */
export async function restartWorkloads(
  op: RestartOp,
  kube: KubeClient,
  stopped: AbortSignal,
): Promise<RestartEvidence> {
  const failed = new AbortController();
  const signal = AbortSignal.any([stopped, failed.signal]);
  const restart = {
    op,
    kube,
    signal,
    untilMs: monoMs() + op.timeoutMs,
    crashes: trackCrashes(),
    stoppingAtMs: 0,
  };
  const rollouts: Promise<UnfinishedRollout | null>[] = [];
  const takeTurn = async (workload: Restarted): Promise<void> => {
    if (signal.aborted) return;
    const turn = Promise.withResolvers<void>();
    const rollout = restartOne(workload, restart, turn.resolve).catch((error: unknown) => {
      failed.abort(error);
      return null;
    });
    rollouts.push(rollout);
    await Promise.race([turn.promise, rollout]);
  };
  const byPart = Map.groupBy(op.workloads, ({ part }) => part ?? "server");
  for (const wave of [["server", "worker"], ["store"]] as const)
    await mapAtOnce(
      wave.flatMap((part) => byPart.get(part) ?? []),
      MAX_AT_ONCE,
      takeTurn,
    );
  const results = await Promise.all(rollouts);
  signal.throwIfAborted();
  return { unfinished: results.filter((result) => result !== null) };
}

/** Calls `endTurn` once the next rollout may begin: pods that only stop or back off need no CPU. */
async function restartOne(
  restarted: Restarted,
  restart: Restart,
  endTurn: () => void,
): Promise<UnfinishedRollout | null> {
  const { op, kube, signal, untilMs, crashes } = restart;
  const { part } = restarted;
  const workload = restartedName(restarted);
  const startedMs = monoMs();
  if (startedMs > untilMs) return { workload, reason: "unstarted", message: "" };
  const { isNew, advance } = await beginRollout(restarted, { kube, signal, untilMs });
  // No pods at first, so that none that the first read finds counts as started long ago.
  crashes.update(workload, [], 0, startedMs);
  const isTurnOver = (): boolean =>
    (part === "worker" && monoMs() - startedMs > WORKER_TURN_MS) ||
    crashes.listObservedPods(workload).some((observed) => observed.crashes > 1);
  let placeableAtMs = monoMs();
  return pollAtLeastOnce(
    async () => {
      const { pods, desired, isComplete, blocker } = await advance();
      crashes.update(workload, pods, desired, monoMs());
      const isReplaced = isComplete && pods.filter(isLive).every(isNew);
      if (isReplaced && (part === "worker" || pods.every(isNew))) return null;
      if (isReplaced || isTurnOver()) endTurn();
      if (op.endsAtCrashLoop === true && crashes.isCrashLooping(workload, monoMs()))
        return { workload, reason: "crashing", message: "" };
      if (!pods.every(isLive)) restart.stoppingAtMs = monoMs();
      if (blocker === undefined) placeableAtMs = monoMs();
      else if (monoMs() - Math.max(placeableAtMs, restart.stoppingAtMs) > UNSCHEDULABLE_MS)
        return { workload, reason: "unschedulable", message: blocker };
      if (monoMs() <= untilMs) return undefined;
      const isUnready = pods.some((pod) => isNew(pod) && !isPodHealthy(pod));
      return {
        workload,
        reason: isUnready && pods.every(isLive) ? "unready" : "slow",
        message: "",
      };
    },
    { everyMs: POLL_MS, signal },
  );
}
