// Names the causes of a workload's failure, and the evidence for them.

import type { Disruption } from "../../../core/application/disruption.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import type { Evidence } from "../../../measure/recovery.ts";
import type { Text } from "../../../text/say.ts";
import type { WorkloadResult, WorkloadWatched } from "../core/records.ts";
import { listLikelyCauses } from "./causes.ts";

export interface FailedWorkload {
  readonly watched: WorkloadWatched;
  /** Undefined if no fault reached its pods. */
  readonly hit: Disruption | undefined;
  /** Its pods could not be evicted or replaced. */
  readonly isStuck: boolean;
  readonly hasFailedRequests: boolean;
}

export function explainFailure(
  { watched: { traits, probes }, hit, isStuck, hasFailedRequests }: FailedWorkload,
  _collected: Collected,
  evidence: Evidence,
): Pick<WorkloadResult<Text>, "causes" | "evidence"> {
  if (hit === undefined) return { causes: [] };
  const placed = evidence.placed.filter(({ probe }) => probes.includes(probe));
  const path = findPath(placed.map(({ request }) => request));
  return { causes: listLikelyCauses({ traits, type: hit.type, path, hasFailedRequests, isStuck }) };
}

function findPath(requests: readonly string[]): string | null {
  const address = requests.find((request) => request.startsWith("GET http://"))?.slice(4);
  return address === undefined ? null : new URL(address).pathname;
}
