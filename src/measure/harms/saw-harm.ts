import type { RunRecord } from "../../core/records/record.ts";

/** Whether a run saw something that may have failed it. A second try would only hide that. */
export function sawHarm({ harms = [], findings }: Pick<RunRecord, "harms" | "findings">): boolean {
  return (
    findings.some(({ verdict }) => verdict === "missed") ||
    harms.some(
      ({ status, untilUndo }) =>
        status === "not-judged" || status === "failed" || (status === "judged" && untilUndo),
    )
  );
}
