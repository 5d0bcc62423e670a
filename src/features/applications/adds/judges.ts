// Adds an application's verdicts to a run's result and reports: for each workload, for the writes
// that its stores (databases and the like) lost, and for an upgrade or rollback. `printFields`
// turns their sentences into the plain strings of run.json.

import type { RunJudge } from "../../../measure/judges/run-judge.ts";
import { assessGaps } from "../measure/assess-gaps.ts";
import { assessNewErrors } from "../measure/assess-new-errors.ts";
import { assessWorkloads } from "../measure/assess-workloads.ts";
import { addCronJobs } from "../measure/cron-jobs/add-cron-jobs.ts";
import { refineObjectives } from "../measure/limits/refine-objectives.ts";
import { assessPodLives } from "../measure/pod-lives.ts";
import { assessReleaseChanges } from "../measure/release/assess-changes.ts";
import { assessReleaseOutcome } from "../measure/release/assess-outcome.ts";
import { voidIfReleaseUntested } from "../measure/release/void-untested.ts";
import { voidIfSparedWasLost } from "../measure/spared-outage.ts";
import { addStores } from "../measure/stores/add-stores.ts";
import { addTables } from "../measure/tables/add-tables.ts";

export const judges: readonly RunJudge[] = [
  { assess: assessReleaseOutcome },
  {
    refineObjectives,
    assess: (collected, ...rest) =>
      [addStores, addTables, addCronJobs].reduce(
        (opinion, add) => add(opinion, collected),
        assessWorkloads(collected, ...rest),
      ),
    reviewAfterCredit: voidIfSparedWasLost,

    printFields: ({ workloads }, print) => ({
      ...(workloads && {
        workloads: workloads.map(({ evidence, untested, advice, ...each }) => ({
          ...each,
          measured: print(each.measured),
          because: print(each.because),
          ...(advice !== undefined && { advice: print(advice) }),
          ...(untested && { untested: untested.map(print) }),
          causes: each.causes.map(({ what, ...cause }) => ({
            ...cause,
            text: print(cause.text),
            ...(what !== undefined && { what: print(what) }),
          })),
          ...(evidence && {
            evidence: evidence.map((seen) => ({ ...seen, text: print(seen.text) })),
          }),
        })),
      }),
    }),
  },
  { assess: assessReleaseChanges, reviewAfterCredit: voidIfReleaseUntested },
  { assess: assessGaps },
  { assess: assessNewErrors },
  { assess: assessPodLives },
];
