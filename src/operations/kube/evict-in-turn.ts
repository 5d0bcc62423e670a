// Evicts the pods of workloads one at a time, and waits for each replacement before it goes on.

import { groupWorkloads, readObjects } from "../../core/application/workloads.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { confineKube } from "../../core/kube/confine.ts";
import { hasPodFinished } from "../../core/kube/pod-status.ts";
import { readWorkloadStatus } from "../../core/kube/workload-status.ts";
import type { OpOf } from "../../core/operations/index.ts";
import type { EvictionEvidence, EvictionTurn } from "../../core/operations/workloads.ts";
import { retryRead } from "../../core/patient-read.ts";
import { monoMs } from "../../util/clock.ts";
import { pollAtLeastOnce } from "../../util/poll.ts";
import { requestEviction } from "./drain/request-eviction.ts";

type EvictOp = OpOf<"kube.evictInTurn">;
type Victim = EvictOp["workloads"][number];

const POLL_MS = 1000;
/** A pod without a readiness probe counts as ready at once, and may crash just afterwards. */
const STEADY_MS = 5000;
/** A budget that still refuses after this long, with all replicas ready, allows no eviction. */
const REFUSED_MS = 20_000;
const BY_EVICTION = { disableEviction: false, gracePeriodSeconds: null };

interface Turn {
  readonly victim: Victim;
  readonly kube: KubeClient;
  readonly signal: AbortSignal;
  readonly podTimeoutMs: number;
  readonly untilMs: number;
}

/** Ends at the first workload that lacks a replica, because the next might not get one either. */
export async function evictInTurn(
  { workloads, podTimeoutMs, timeoutMs }: EvictOp,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<EvictionEvidence> {
  const untilMs = monoMs() + timeoutMs;
  const turns: EvictionTurn[] = [];
  for (const victim of workloads) {
    const turn = await evictWorkload({ victim, kube, signal, podTimeoutMs, untilMs });
    turns.push(turn);
    if (["unready", "slow", "shrunk"].includes(turn.status)) break;
  }
  return { turns };
}

async function evictWorkload(turn: Turn): Promise<EvictionTurn> {
  const { workload, pods } = turn.victim;
  const evicted: string[] = [];
  const end = (status: EvictionTurn["status"], message = ""): EvictionTurn => ({
    workload,
    evicted,
    status,
    message,
  });
  const before = await awaitReplicas(turn, undefined);
  if (before !== "done") return end(before);
  for (const pod of pods) {
    if (monoMs() > turn.untilMs) return end("slow");
    // An autoscaler may have left a single replica since the plan.
    if (pods.length > 1 && (await readReplicas(turn, undefined)).count < 2) return end("shrunk");
    const { kind, says } = await evictPod(turn, pod);
    if (kind === "accepted") evicted.push(pod.name);
    else if (kind !== "gone") return end(kind, says);
    const after = await awaitReplicas(turn, pod.uid);
    if (after !== "done") return end(after);
  }
  return end("done");
}

type Answer = { readonly kind: "accepted" | "gone" | "refused" | "slow"; readonly says?: string };

/** Repeats the request while it is refused. The UID keeps a repetition from taking another pod. */
function evictPod({ victim, kube, signal }: Turn, pod: Victim["pods"][number]): Promise<Answer> {
  const untilMs = monoMs() + REFUSED_MS;
  const { namespace } = victim;
  return pollAtLeastOnce<Answer>(
    async () => {
      const outcome = await requestEviction(kube, { namespace, ...pod }, BY_EVICTION, signal);
      if (outcome.kind === "accepted" || outcome.kind === "gone") return outcome;
      if (outcome.kind !== "never" && monoMs() < untilMs) return undefined;
      const isRefused = ["budget", "denied", "never"].includes(outcome.kind);
      return { kind: isRefused ? "refused" : "slow", says: outcome.says };
    },
    { everyMs: POLL_MS, signal },
  );
}

/** Waits until the evicted pod has ended, and the same pods have made up all replicas for a while. */
function awaitReplicas(
  turn: Turn,
  evictedUid: string | undefined,
): Promise<"done" | "unready" | "slow"> {
  const untilMs = Math.min(turn.untilMs, monoMs() + turn.podTimeoutMs);
  const steadyMs = evictedUid === undefined ? 0 : STEADY_MS;
  let since = { ready: "", atMs: monoMs() };
  return pollAtLeastOnce(
    async () => {
      const { ready, isComplete, isStopping } = await readReplicas(turn, evictedUid);
      if (ready !== since.ready) since = { ready, atMs: monoMs() };
      if (isComplete && !isStopping && monoMs() - since.atMs >= steadyMs) return "done";
      if (monoMs() < untilMs) return undefined;
      return isComplete || untilMs === turn.untilMs ? "slow" : "unready";
    },
    { everyMs: POLL_MS, signal: turn.signal },
  );
}

async function readReplicas({ victim, kube, signal }: Turn, evictedUid: string | undefined) {
  const own = confineKube(kube, [victim.namespace]);
  const objects = await retryRead(() => readObjects(own, signal), signal);
  const { pods = [], controller } =
    groupWorkloads(objects).find(({ name }) => name === victim.workload) ?? {};
  // An autoscaler may change the number meanwhile.
  const desired =
    controller === undefined
      ? victim.pods.length
      : readWorkloadStatus(controller.kind, controller.object).desired;
  return {
    ready: pods.map(({ metadata }) => metadata.uid).join(),
    count: Math.min(pods.length, desired),
    isComplete: pods.length >= desired,
    isStopping:
      evictedUid !== undefined &&
      objects.pods.some((pod) => pod.metadata.uid === evictedUid && !hasPodFinished(pod)),
  };
}
