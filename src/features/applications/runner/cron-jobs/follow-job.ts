// Follows a Job until it has succeeded, can no longer succeed, or has run out of time.

import type { KubeClient } from "../../../../core/kube/client.ts";
import { findJobEnd, type Job } from "../../../../core/kube/job-status.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { say } from "../../../../text/say.ts";
import { monoMs } from "../../../../util/clock.ts";
import { poll } from "../../../../util/poll.ts";
import type { CronJobStarting, JobEnding } from "../../core/cron-job-records.ts";
import { countFailures } from "../../deploy/failures/count-failures.ts";
import type { FailureWatch } from "../../deploy/failures/watch-failures.ts";
import { readOutputMask } from "../../deploy/output-mask.ts";
import { type ClusterObjects, listWaiting, type Waiting } from "../../deploy/readiness.ts";
import { explainWaiting } from "../../deploy/release/explain.ts";
import { trackHopeless } from "../../deploy/release/hopeless.ts";
import { listJobPods, locateJob } from "./own-job.ts";

const POLL_MS = 250;
const UNREADABLE_MS = 30_000;

/** Presents Jobs as those of a release, because `listWaiting` skips a CronJob's. */
export function asReleaseJobs(jobs: readonly Job[], pods: readonly Pod[]): ClusterObjects {
  const unowned = jobs.map((job) => ({
    ...job,
    metadata: { ...job.metadata, ownerReferences: [] },
  }));
  return { workloads: [], replicaSets: [], jobs: unowned, pods, areNodesReady: true };
}

/** Gives the Job up by the rules for an upgrade's hooks. */
export async function followJob(
  kube: KubeClient,
  starting: CronJobStarting,
  failures: FailureWatch,
  signal: AbortSignal,
): Promise<JobEnding> {
  const own = locateJob(starting);
  const { name, namespace } = own;
  const startedMs = monoMs();
  const findHopeless = trackHopeless();
  const read = () =>
    Promise.all([
      kube.get<Job>("jobs", name, { namespace }, signal),
      listJobPods(kube, own, signal),
    ]);
  const check = async (): Promise<JobEnding | undefined> => {
    const [job, pods] = await retryRead(read, signal, UNREADABLE_MS);
    const tookMs = Math.round(monoMs() - startedMs);
    if (job === null)
      return { status: "unjudged", tookMs, problem: say`its Job was deleted before it finished` };
    if (findJobEnd(job.status?.conditions)?.type === "Complete")
      return { status: "succeeded", tookMs };
    const objects = asReleaseJobs([job], pods);
    const waiting = await failures.inspect(listWaiting(objects), pods, signal);
    const [hopeless] = findHopeless(waiting, objects, tookMs);
    if (hopeless === undefined && tookMs <= starting.limitMs) return undefined;
    const stuck = hopeless ?? waiting[0];
    if (stuck === undefined) return { status: "timed-out", tookMs };
    const mask = await readOutputMask(kube, {}, pods, signal);
    const named = { ...stuck, name: starting.cronJob };
    const explained = await explainWaiting(named, { kube, mask }, signal);
    return { status: classify(stuck, hopeless !== undefined), tookMs, ...explained };
  };
  return await poll(check, { everyMs: POLL_MS, signal });
}

/** A small cluster's lack of room isn't the release's fault. */
function classify(stuck: Waiting, isHopeless: boolean): JobEnding["status"] {
  const { type, message = "" } = stuck.trouble ?? {};
  const lacksRoom =
    (type === "placement" && !/persistentvolumeclaim/i.test(message)) ||
    (type === "creation" && message.includes("exceeded quota"));
  if (lacksRoom && countFailures(stuck) === 0) return "unjudged";
  return isHopeless || stuck.trouble?.isFinal === true ? "failed" : "timed-out";
}
