// Adds warnings about what an upgrade or rollback changed in the cluster to a run's findings.

import { countsRequests } from "../../../../core/objective.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import type { Opinion } from "../../../../measure/judges/run-judge.ts";
import { explainFailedChecks } from "./failed-check.ts";
import { listReleaseSteps } from "./release-steps.ts";
import { listReleaseChanges, listReleaseDrafts } from "./release-warnings.ts";

/** Reports the claims, Secrets and Services that a release changed, and adds them to the record. */
export function assessReleaseChanges(collected: Collected): Opinion {
  const steps = listReleaseSteps(collected);
  if (steps.length === 0) return {};
  return {
    listDrafts: () => [...listReleaseDrafts(collected), ...explainFailedChecks(collected)],
    // The step and the workloads' rows already say that nothing was tested.
    coversObjective: ({ spec, verdict }) =>
      verdict === "inconclusive" &&
      countsRequests(spec.promise) &&
      steps.some(({ status }) => status !== "done"),
    recordFields: () => ({ releaseChanges: listReleaseChanges(collected) }),
  };
}
