// The lines that the terminal shows for an application's events while a run is under way. Null hides
// an event.

import type { ProgressSource } from "../../../report/progress/progress-source.ts";
import { joinNames } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";

export const progressLines = [
  {
    lines: {
      "cronjobs.unread": null,
      "cronjob.changed": null,
      "cronjob.starting": ({ data: { cronJob, release, limitMs } }) => ({
        kind: "detail",
        text:
          release === "old"
            ? say`running the old version of CronJob ${cronJob}, for up to ${formatDuration(limitMs)} (cronJobWithin)`
            : say`running the new version of CronJob ${cronJob}, for up to ${formatDuration(limitMs)} (cronJobWithin)`,
      }),
      "cronjob.ran": null,
      "release.compared": null,
      "workload.watched": null,
      "workload.diagnosed": null,
      "pods.changed": null,
      "pods.sight": null,
      "workload.settled": null,
      "surroundings.checked": null,
      "stores.started": ({ data }) => ({
        kind: "detail",
        text: say`writing test rows to ${joinNames(data.workloads)}`,
      }),
      "store.checked": null,
      "stores.skipped": null,
      "tables.compared": null,
    },
    isNeeded: ({ type }) => type === "cronjob.starting",
  },
] satisfies readonly ProgressSource[];
