// Keeps an objective such as "no request may fail" from passing if an upgrade or rollback did not
// finish, or removed everything that the requests went to.

import { countsRequests } from "../../../../core/objective.ts";
import type { ObjectiveResult } from "../../../../core/records/record.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import { explainDoubt } from "../../../../measure/judged.ts";
import { type Evidence, pickTimelines } from "../../../../measure/recovery.ts";
import { say, type Text } from "../../../../text/say.ts";
import { listReleaseSteps } from "./release-steps.ts";

/**
 * Makes a limit on requests inconclusive if they never met the whole release, unless it was missed.
 */
export function voidIfReleaseUntested(
  result: ObjectiveResult<Text>,
  collected: Collected,
  evidence: Evidence,
): ObjectiveResult<Text> {
  const { spec, verdict } = result;
  const isAboutRequests = countsRequests(spec.promise) || spec.workload !== undefined;
  if (verdict === "missed" || !isAboutRequests) return result;
  if (listReleaseSteps(collected).some(({ status }) => status !== "done")) {
    const because = say`The release did not go through, so its requests were not tested.`;
    return { ...result, verdict: "inconclusive", because, remedy: { change: "nothing" } };
  }
  const { timelines } = pickTimelines(evidence, spec.probes);
  if (timelines.length === 0 || timelines.some(({ series }) => !series.isRetired)) return result;
  const what = say`The release removed every probed Service, port and route, so no request tested it.`;
  const advice = say`Keep the old name and port for one more release.`;
  return { ...result, ...explainDoubt({ what, advice }) };
}
