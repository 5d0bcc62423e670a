// Makes `firedrill recover` print what to do if the runner died in the middle of an application's
// upgrade or rollback, and remove the Jobs that it had created from CronJobs.

import type { RecoveryHooks } from "../../../runner/undo/recovery.ts";
import { describeInterruptedRelease } from "../core/interrupted-release.ts";
import { recoverJobs } from "../runner/cron-jobs/recover-jobs.ts";

export const recoveryHooks: readonly RecoveryHooks[] = [
  {
    afterCleanUp: async ({ events, options }) => {
      const text = describeInterruptedRelease(events);
      if (text !== null) options.onProgress(text);
    },
  },
  recoverJobs,
];
