// A rule of `firedrill check`, which reads a cluster and reports its weak spots.
import { ownerKey } from "../../../core/kube/pod-owner.ts";
import { counted, say } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { defineRule } from "../rule.ts";
import { isPlaceholder } from "../workloads.ts";

const MINUTE_MS = 60_000;
/** An autoscaler needs a few minutes to add a node. */
const PENDING_MINUTES = 5;

export const pendingPods = defineRule({
  id: "pending-pods",
  title: say`All pods can be scheduled`,
  why: say`A cluster that is already full cannot reschedule the pods of a failed node.`,
  fix: say`Find the cause with kubectl describe pod. Then add nodes, lower requests, or fix the affinity or taint.`,
  severity: "medium",
  needs: ["pods"],
  source:
    "https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/#my-pod-stays-pending",
  judge: ({ pods }, nowMs) => {
    const ageMinutes = ({ createdAt }: { readonly createdAt: string }): number =>
      Math.floor((nowMs - Date.parse(createdAt)) / MINUTE_MS);
    const stuck = pods.filter(
      (pod) =>
        pod.phase === "Pending" &&
        pod.unschedulable !== null &&
        !pod.leaving &&
        !isPlaceholder(pod) &&
        ageMinutes(pod) >= PENDING_MINUTES,
    );
    return [...Map.groupBy(stuck, ownerKey)].map(([owner, of]) => ({
      subject: owner,
      what: say`${counted(of.length, "pod")} of ${owner} could not be scheduled for ${formatDuration(Math.max(...of.map(ageMinutes)) * MINUTE_MS)}.`,
      // A batch scheduler queues work as unscheduled pods.
      ...(of.every(({ runsToEnd, hasOwnScheduler }) => runsToEnd && hasOwnScheduler) && {
        severity: "low" as const,
      }),
      evidence: [...new Set(of.map(({ unschedulable }) => unschedulable ?? ""))],
    }));
  },
});
