// The share of its limit that an objective used.

import type { ObjectiveResult } from "../../core/records/record.ts";
import type { Text } from "../../text/say.ts";

/** Share of an objective's limit that was used: 1 is exactly at the limit. */
export function limitUsage({
  spec: { promise },
  measuredValue,
  verdict,
}: ObjectiveResult<Text>): number {
  if (measuredValue === null) return verdict === "missed" ? Number.POSITIVE_INFINITY : 0;
  switch (promise.kind) {
    case "rto":
    case "rpo-time":
    case "detection":
    case "latency":
      return ratio(measuredValue, promise.limitMs);
    case "rpo-writes":
    case "failed-requests":
      return ratio(measuredValue, promise.limit);
    case "failed-share":
      return ratio(measuredValue, promise.atMost);
    case "availability":
      return ratio(1 - measuredValue, 1 - promise.atLeast);
  }
}

/** `limitUsage` on a scale from 0 to 1, which JSON can hold. */
export function limitStrain(result: ObjectiveResult<Text>): number {
  const {
    spec: { promise },
    measuredValue,
  } = result;
  // Every count is infinitely far beyond a limit of zero.
  const isCount = "limit" in promise && promise.limit === 0 && measuredValue !== null;
  return 1 - 1 / (1 + (isCount ? 2 * measuredValue : limitUsage(result)));
}

function ratio(used: number, allowed: number): number {
  if (allowed > 0) return used / allowed;
  return used > 0 ? Number.POSITIVE_INFINITY : 0;
}
