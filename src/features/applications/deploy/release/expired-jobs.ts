// Notices the Jobs of a release that failed and were deleted. With a short ttlSecondsAfterFinished,
// a Job can fail and be gone between two readings.
import type { KubeClient } from "../../../../core/kube/client.ts";
import { findJobEnd, type Job } from "../../../../core/kube/job-status.ts";
import type { ClusterObjects } from "../readiness.ts";
import { collectUids } from "./compare.ts";

interface ExpiredJobs {
  /** Puts back those that failed. */
  readonly addTo: (objects: ClusterObjects) => ClusterObjects;
  readonly stop: () => void;
}

/** Watches for Jobs that fail and are then deleted by their time to live. */
export function watchExpiredJobs(kube: KubeClient, earlier: ReadonlySet<unknown>): ExpiredJobs {
  const failed = new Map<string | undefined, Job>();
  const note = (job: Job): void => {
    const { uid, ownerReferences = [] } = job.metadata;
    // An operator may try again with another Job.
    const expires = job.spec?.ttlSecondsAfterFinished !== undefined && ownerReferences.length === 0;
    if (expires && !earlier.has(uid) && findJobEnd(job.status?.conditions)?.type === "Failed")
      failed.set(uid, job);
  };
  const watch = kube.watch(
    "jobs",
    {},
    { onSync: () => undefined, onState: () => undefined, onEvent: (_type, job) => note(job) },
  );
  return {
    addTo: (objects) => {
      const listed = collectUids(objects.jobs);
      const gone = [...failed.values()].filter(({ metadata }) => !listed.has(metadata.uid));
      return { ...objects, jobs: [...objects.jobs, ...gone] };
    },
    stop: () => watch[Symbol.dispose](),
  };
}
