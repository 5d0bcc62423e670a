// Keeps Firedrill's Job and a CronJob's scheduled Jobs apart, if its `concurrencyPolicy` asks for
// that. It never suspends the CronJob, because a killed runner would leave it suspended.

import type { KubeClient } from "../../../../core/kube/client.ts";
import { findJobEnd, type Job } from "../../../../core/kube/job-status.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import { kubeErrorStatus } from "../../../../core/kube/status.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import { monoMs } from "../../../../util/clock.ts";
import { poll } from "../../../../util/poll.ts";
import { keepsFailing } from "../../deploy/failures/count-failures.ts";
import { isOwnedBy, listWaiting } from "../../deploy/readiness.ts";
import type { CronJob } from "../../deploy/release/changed-cron-jobs.ts";
import { trackHopeless } from "../../deploy/release/hopeless.ts";
import { asReleaseJobs } from "./follow-job.ts";

const POLL_MS = 500;

export function runsAlone({ spec }: CronJob): boolean {
  return (spec?.concurrencyPolicy ?? "Allow") !== "Allow";
}

/**
 * Waits until no Job of the CronJob runs, and returns false if one still does at the limit. It ends
 * a Job that keeps failing, whose retries would take minutes.
 */
export async function awaitTurn(
  kube: KubeClient,
  { metadata: { name, namespace = "" } }: CronJob,
  limitMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const startedMs = monoMs();
  const findHopeless = trackHopeless();
  const read = () =>
    Promise.all([
      kube.list<Job>("jobs", { namespace }, signal),
      kube.list<Pod>("pods", { namespace }, signal),
    ]);
  const check = async (): Promise<boolean | undefined> => {
    const [jobs, { items }] = await retryRead(read, signal);
    const running = jobs.items.filter(
      (job) => isOwnedBy(job, "CronJob", name) && findJobEnd(job.status?.conditions) === undefined,
    );
    if (running.length === 0) return true;
    const pods = items.filter((pod) =>
      running.some((job) => isOwnedBy(pod, "Job", job.metadata.name)),
    );
    const objects = asReleaseJobs(running, pods);
    const waitedMs = monoMs() - startedMs;
    const end = { spec: { activeDeadlineSeconds: 1 } };
    const hopeless = findHopeless(listWaiting(objects), objects, waitedMs);
    for (const { object } of hopeless.filter((each) => keepsFailing(each)))
      await bestEffort(kube.patch("jobs", object.metadata.name, end, { namespace }, signal));
    return waitedMs > limitMs ? false : undefined;
  };
  return await poll(check, { everyMs: POLL_MS, signal });
}

/**
 * Lists the Job as active in the CronJob's status, so that Kubernetes applies the policy to it.
 * Kubernetes drops that entry once the Job is gone.
 */
export async function holdTurn(
  kube: KubeClient,
  { metadata: { name, namespace = "" } }: CronJob,
  { metadata: job }: Job,
  signal: AbortSignal,
): Promise<void> {
  const own = { apiVersion: "batch/v1", kind: "Job", namespace, name: job.name, uid: job.uid };
  const list = async (): Promise<true | undefined> => {
    const read = () => kube.get<CronJob>("cronjobs.batch", name, { namespace }, signal);
    const now = await retryRead(read, signal);
    // The controller may list a Job of its own meanwhile, and would not list it again.
    const metadata = { resourceVersion: now?.metadata.resourceVersion };
    const patch = { metadata, status: { active: [...(now?.status?.active ?? []), own] } };
    try {
      await kube.patch("cronjobs.batch", name, patch, { namespace, subresource: "status" }, signal);
      return true;
    } catch (error) {
      if (kubeErrorStatus(error)?.code !== 409) throw error;
      return undefined;
    }
  };
  await poll(list, { everyMs: POLL_MS, signal });
}
