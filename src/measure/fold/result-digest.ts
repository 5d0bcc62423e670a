import type { ObjectiveResult, RunRecord } from "../../core/records/record.ts";
import { sha256 } from "../../util/digest.ts";

/** Digest of a run's outcome, verdicts and figures. They hold no name, so redaction keeps them. */
export function digestResult({
  outcome,
  leftBroken,
  objectives,
}: Pick<RunRecord, "outcome" | "leftBroken"> & {
  readonly objectives: readonly Pick<ObjectiveResult, "verdict" | "measuredValue">[];
}): string {
  const figures = objectives.map(({ verdict, measuredValue }) => [verdict, measuredValue]);
  return sha256(JSON.stringify([outcome, leftBroken, figures]));
}
