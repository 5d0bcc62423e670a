// Waits for the rollouts that a team's own command began, or that a GitOps controller begins later.

import { readTemplates, type Template } from "../../core/application/templates.ts";
import { trackCrashes } from "../../core/application/track-crashes.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { confineKube } from "../../core/kube/confine.ts";
import type { Pod } from "../../core/kube/objects.ts";
import { isLive, isPodHealthy } from "../../core/kube/pod-status.ts";
import { findRolloutBlocker, isRolledOut } from "../../core/kube/rollout.ts";
import { readWorkloadStatus } from "../../core/kube/workload-status.ts";
import type { OpOf } from "../../core/operations/index.ts";
import type { RolloutsEvidence, UnfinishedRollout } from "../../core/operations/workloads.ts";
import { retryRead } from "../../core/patient-read.ts";
import { monoMs } from "../../util/clock.ts";
import { pollAtLeastOnce } from "../../util/poll.ts";

const POLL_MS = 1000;
/** A sync in waves changes the next template soon after the last rollout has ended. */
const QUIET_MS = 10_000;

export function awaitRollouts(
  op: OpOf<"kube.awaitRollouts">,
  client: KubeClient,
  signal: AbortSignal,
): Promise<RolloutsEvidence> {
  const kube = confineKube(client, op.namespaces);
  const digests = new Map(op.before.map(({ id, digest }) => [id, digest]));
  const oldUids = new Set(op.before.flatMap(({ uids }) => uids));
  const isOld = ({ metadata }: Pod): boolean => oldUids.has(metadata.uid ?? "");
  const crashes = trackCrashes();
  const startedMs = monoMs();
  let changedAtMs: number | undefined;
  let quietSinceMs: number | undefined;
  const findUnfinished = (template: Template): readonly UnfinishedRollout[] => {
    const { name: workload, controller, pods } = template;
    crashes.update(workload, pods, countDesired(template), monoMs());
    if (crashes.isCrashLooping(workload, monoMs()))
      return [{ workload, reason: "crashing", message: "" }];
    if (isRolledOut(controller) && !pods.some(isOld)) return [];
    const blocker = findRolloutBlocker(controller.object, pods);
    if (blocker !== undefined) return [{ workload, reason: "unschedulable", message: blocker }];
    const isUnready = pods.every(isLive) && pods.some((pod) => !isOld(pod) && !isPodHealthy(pod));
    return [{ workload, reason: isUnready ? "unready" : "slow", message: "" }];
  };
  return pollAtLeastOnce(
    async () => {
      const all = await retryRead(() => readTemplates(kube, op.workloads, signal), signal);
      // A template without replicas never runs, so its change shows nothing.
      const changed = all.filter(
        (each) => digests.get(each.id) !== each.digest && countDesired(each) > 0,
      );
      const unfinished = changed.flatMap(findUnfinished);
      const evidence = { changed: changed.map(({ name }) => name), unfinished };
      const nowMs = monoMs();
      if (changed.length === 0)
        return nowMs - startedMs >= op.changeWithinMs ? evidence : undefined;
      changedAtMs ??= nowMs;
      quietSinceMs = unfinished.length === 0 ? (quietSinceMs ?? nowMs) : undefined;
      const isOver =
        nowMs - (quietSinceMs ?? nowMs) >= QUIET_MS ||
        nowMs - changedAtMs >= op.timeoutMs - op.changeWithinMs ||
        (unfinished.length > 0 && unfinished.every(({ reason }) => reason === "crashing"));
      return isOver ? evidence : undefined;
    },
    { everyMs: POLL_MS, signal },
  );
}

function countDesired({ controller: { kind, object } }: Template): number {
  return readWorkloadStatus(kind, object).desired;
}
