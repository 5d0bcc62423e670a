// Tells a failure that outlasted a restart from one that the restart's handover caused.

import type { CauseId } from "../../core/records.ts";
import type { Cause } from "./cause.ts";
import type { FailedRequest } from "./failed-requests.ts";
import type { Failure } from "./failure.ts";
import { LAG_MS, listArrivals } from "./pod-events.ts";

/** These end once a new pod is ready and the old ones are gone. */
const PASSING: ReadonlySet<CauseId> = new Set([
  "one-replica",
  "rollout-stops-all",
  "no-readiness-probe",
  "ready-too-early",
  "no-time-to-drain",
  "cut-at-sigterm",
  "killed-while-serving",
]);

/** Lists the requests that failed as the run or its step ended, well after new pods were ready. */
export function listLasting(failure: Failure): readonly FailedRequest[] {
  const { requests, history, faultAtMs, untilMs } = failure;
  const arrivalsMs = listArrivals(history, faultAtMs);
  if (arrivalsMs.length === 0) return [];
  const settledMs = Math.max(...arrivalsMs) + LAG_MS;
  return requests.filter(
    ({ isAtEnd, fromMs, toMs, pods, error, terminations }) =>
      (isAtEnd || toMs >= untilMs - LAG_MS / 2) &&
      pods === "ready" &&
      fromMs >= settledMs &&
      (error === "answer" || terminations.length === 0),
  );
}

/** Drops the causes of a short outage if the failure lasts, since their cures would not end it. */
export function dropPassingCauses(causes: readonly Cause[], failure: Failure): readonly Cause[] {
  const { release, isStuck, history, faultAtMs } = failure;
  const hasNoSuccessor =
    release !== undefined && isStuck && listArrivals(history, faultAtMs).length === 0;
  const lasts = hasNoSuccessor || listLasting(failure).length > 0;
  return lasts ? causes.filter(({ id }) => !PASSING.has(id)) : causes;
}
