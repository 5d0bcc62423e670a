// Adds three fields to the "result" line that `firedrill run --json` prints for each run: each
// workload's verdict, and the claims, Secrets and tables that an upgrade or rollback changed.

import type { RunView } from "../../../cli/print/run-view.ts";

export const runViews: readonly RunView[] = [
  {
    resultFields: ({ workloads, releaseChanges, tables }) => ({
      workloads,
      releaseChanges,
      tables,
    }),
  },
];
