// Removes the Jobs that a dead runner created from an application's CronJobs.

import { errorSummary } from "../../../../core/errors.ts";
import type { RunEvent } from "../../../../core/records/event.ts";
import type { RecoveryHooks } from "../../../../runner/undo/recovery.ts";
import { say } from "../../../../text/say.ts";
import type { CronJobStarting } from "../../core/cron-job-records.ts";
import { locateJob, removeJob } from "./own-job.ts";

export const recoverJobs: RecoveryHooks = {
  describePending: (events) =>
    listJobs(events).map(({ job }) => say`remove Job ${job}, if it still exists`),
  afterCleanUp: async ({ events, left }, { target }) => {
    for (const each of listJobs(events))
      if (target.kube !== null)
        await removeJob(target.kube, locateJob(each)).catch((error: unknown) => {
          left.push(say`Job ${each.job} could not be removed: ${errorSummary(error)}`);
        });
  },
};

function listJobs(events: readonly RunEvent[]): readonly CronJobStarting[] {
  return events.flatMap(({ type, data }) => (type === "cronjob.starting" ? [data] : []));
}
