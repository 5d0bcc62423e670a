// Creates a Job from a CronJob's template, and removes it with its pods.

import type { KubeClient } from "../../../../core/kube/client.ts";
import type { Job } from "../../../../core/kube/job-status.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import { pollReads } from "../../../../core/patient-read.ts";
import { say } from "../../../../text/say.ts";
import { deadline } from "../../../../util/clock.ts";
import { randomHex } from "../../../../util/random.ts";
import type { CronJobStarting } from "../../core/cron-job-records.ts";
import type { CronJob } from "../../deploy/release/changed-cron-jobs.ts";

/** On the Job and its pods, with the Job's name. */
const JOB_LABEL = "firedrill.dev/job";
/** Leaves room for the suffix in a label's 63 characters. */
const MAX_PREFIX_LENGTH = 40;
/** If the runner dies, Kubernetes ends the Job this long after its limit, and then deletes it. */
const SPARE_S = 30;
const REMOVE_WITHIN_MS = 20_000;
const POLL_MS = 250;

export interface OwnJob {
  readonly namespace: string;
  readonly name: string;
}

export function nameJob({ metadata }: CronJob): string {
  const prefix = metadata.name.slice(0, MAX_PREFIX_LENGTH).replace(/[.-]+$/, "");
  return `${prefix}-firedrill-${randomHex(3)}`;
}

export function locateJob({ cronJob, job }: CronJobStarting): OwnJob {
  return { namespace: cronJob.split("/")[0] ?? "", name: job };
}

/** Builds the Job that the CronJob's schedule would create, with limits that outlive the runner. */
export function buildJob({ metadata: owner, spec }: CronJob, name: string, limitMs: number): Job {
  const { metadata, spec: own } = spec?.jobTemplate ?? {};
  const label = { [JOB_LABEL]: name };
  const pod = own?.template?.metadata;
  const limitS = Math.ceil(limitMs / 1000) + SPARE_S;
  const jobSpec = {
    ...own,
    activeDeadlineSeconds: Math.min(own?.activeDeadlineSeconds ?? Infinity, limitS),
    ttlSecondsAfterFinished: SPARE_S,
    template: { ...own?.template, metadata: { ...pod, labels: { ...pod?.labels, ...label } } },
  };
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: {
      name,
      namespace: owner.namespace ?? "",
      labels: { ...metadata?.labels, ...label },
      annotations: { ...metadata?.annotations, "cronjob.kubernetes.io/instantiate": "manual" },
      // As its controller, a CronJob that keeps no history would delete the Job before it is read.
      ownerReferences: [
        { apiVersion: "batch/v1", kind: "CronJob", name: owner.name, uid: owner.uid ?? "" },
      ],
    },
    spec: jobSpec,
  };
}

export async function listJobPods(
  kube: KubeClient,
  { namespace, name }: OwnJob,
  signal: AbortSignal,
): Promise<readonly Pod[]> {
  const query = { namespace, labelSelector: `${JOB_LABEL}=${name}` };
  return (await kube.list<Pod>("pods", query, signal)).items;
}

/** Returns once the Job and its pods are gone. This takes no signal, since it also follows a stop. */
export async function removeJob(kube: KubeClient, job: OwnJob): Promise<void> {
  using limit = deadline(say`cleaning up`, REMOVE_WITHIN_MS);
  const { namespace, name } = job;
  const removeAll = async (signal: AbortSignal): Promise<true | undefined> => {
    const existed = await kube.remove("jobs", name, { namespace }, signal);
    // Deleting a Job orphans its pods.
    const pods = await listJobPods(kube, job, signal);
    for (const { metadata } of pods)
      await kube.remove("pods", metadata.name, { namespace, gracePeriodSeconds: 1 }, signal);
    return existed || pods.length > 0 ? undefined : true;
  };
  await pollReads(removeAll, { everyMs: POLL_MS, signal: limit.signal });
}
