// Restarts workloads as `kubectl rollout restart` does, and waits until their old pods are gone.

import { retryingCall } from "../../clients/kube/retry.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import {
  findCondition,
  isPodHealthy,
  objectName,
  type Pod,
  selectorMatches,
  type Workload,
} from "../../core/kube/objects.ts";
import { podOwnerName } from "../../core/kube/pod-owner.ts";
import { isRolledOut } from "../../core/kube/rollout.ts";
import type { OpOf } from "../../core/operations/index.ts";
import type { RestartEvidence, UnfinishedRollout } from "../../core/operations/workloads.ts";
import { retryRead } from "../../core/patient-read.ts";
import { say } from "../../text/say.ts";
import { monoMs, wallNow } from "../../util/clock.ts";
import { mapAtOnce } from "../../util/map-at-once.ts";
import { pollAtLeastOnce } from "../../util/poll.ts";

type RestartOp = OpOf<"kube.restart">;

const RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";
/** More rollouts at once would starve a small machine, and requests would time out for that. */
const MAX_AT_ONCE = 4;
const POLL_MS = 250;
/** Old pods that are still stopping free their room well within this time. */
const UNSCHEDULABLE_MS = 15_000;

export async function restartWorkloads(
  op: RestartOp,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<RestartEvidence> {
  const untilMs = monoMs() + op.timeoutMs;
  const results = await mapAtOnce(op.workloads, MAX_AT_ONCE, (workload) =>
    restartOne(workload, untilMs, kube, signal),
  );
  return { unfinished: results.filter((result) => result !== null) };
}

async function restartOne(
  { resource, namespace, name }: RestartOp["workloads"][number],
  untilMs: number,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<UnfinishedRollout | null> {
  const workload = `${namespace}/${name}`;
  if (monoMs() > untilMs) return { workload, reason: "unstarted", message: "" };
  const stamp = wallNow().toISOString();
  const template = { metadata: { annotations: { [RESTARTED_AT]: stamp } } };
  // The same stamp twice starts only one rollout.
  await retryingCall(say`restarting ${workload}`, signal, (limit) =>
    kube.patch(resource, name, { spec: { template } }, { namespace }, limit),
  );
  let placeableAtMs = monoMs();
  return pollAtLeastOnce(
    async () => {
      const [object, { items }] = await retryRead(
        () =>
          Promise.all([
            kube.get<Workload>(resource, name, { namespace }, signal),
            kube.list<Pod>("pods", { namespace }, signal),
          ]),
        signal,
        untilMs - monoMs(),
      );
      const pods = items.filter((pod) => isLivePodOf(pod, object));
      const isNew = ({ metadata }: Pod): boolean => metadata.annotations?.[RESTARTED_AT] === stamp;
      if (object !== null && isRolledOut({ kind: resource, object }) && pods.every(isNew))
        return null;
      const unplaced = pods
        .map((pod) => findCondition(pod, "PodScheduled"))
        .find((condition) => condition?.status === "False");
      const isStopping = pods.some(({ metadata }) => metadata.deletionTimestamp !== undefined);
      if (unplaced === undefined || isStopping) placeableAtMs = monoMs();
      if (monoMs() - placeableAtMs > UNSCHEDULABLE_MS)
        return { workload, reason: "unschedulable", message: unplaced?.message ?? "" };
      if (monoMs() <= untilMs) return undefined;
      const isUnready = pods.some((pod) => isNew(pod) && !isPodHealthy(pod));
      return { workload, reason: isUnready && !isStopping ? "unready" : "slow", message: "" };
    },
    { everyMs: POLL_MS, signal },
  );
}

/** A selector may also match the pods of a chart's Jobs, which no rollout replaces. */
function isLivePodOf(pod: Pod, workload: Workload | null): boolean {
  return (
    selectorMatches(workload?.spec?.selector, pod.metadata.labels) &&
    podOwnerName(pod) === (workload && objectName(workload)) &&
    pod.status?.phase !== "Failed" &&
    pod.status?.phase !== "Succeeded"
  );
}
