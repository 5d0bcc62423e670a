// Adds the observers that record an application in a run's journal: its releases, pods, failures,
// lost writes and the team's own checks. The runner calls them in this order.

import type { ObserveRun } from "../../../runner/run/observer.ts";
import { observeCronJobs } from "../runner/cron-jobs/observe-cron-jobs.ts";
import { observeFailures } from "../runner/diagnosis/observe-failures.ts";
import { maskTeamSecrets } from "../runner/mask-team-secrets.ts";
import { observeSurroundings } from "../runner/observe-surroundings.ts";
import { observeTeamChecks } from "../runner/observe-team-checks.ts";
import { observeWatched } from "../runner/observe-watched.ts";
import { observeRelease } from "../runner/release/observe-release.ts";
import { observeReplicas } from "../runner/replicas/observe-replicas.ts";
import { observeStores } from "../runner/stores/observe-stores.ts";
import { observeTables } from "../runner/tables/observe-tables.ts";
import { requireReadableTables } from "../runner/tables/require-readable-tables.ts";

export const runObservers: readonly ObserveRun[] = [
  observeTables,
  observeRelease,
  observeReplicas,
  observeWatched,
  maskTeamSecrets(observeFailures),
  observeStores,
  requireReadableTables,
  (options) =>
    observeSurroundings(options, async (...args) =>
      (await import("../targets/kind/seal/seal.ts")).listBlocked(...args),
    ),
  // Last, so that no other observer sees what a check or a CronJob does to the cluster.
  observeTeamChecks,
  (options) =>
    observeCronJobs(options, async (...args) =>
      (await import("../targets/kind/seal/seal.ts")).watchBlocked(...args),
    ),
];
