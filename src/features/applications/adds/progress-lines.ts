// The lines that the terminal shows for an application's events while a run is under way. Only the
// start of test writes to its databases gets one; null hides an event.

import type { ProgressSource } from "../../../report/progress/progress-source.ts";
import { joinNames } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";

export const progressLines = [
  {
    lines: {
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
  },
] satisfies readonly ProgressSource[];
