// Findings of a run's review, as the index shows them.
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Message } from "../../../text/say.ts";
import { readReview } from "../../exercises/evidence/review/file.ts";
import type { ReviewSummary } from "../report/history/findings.ts";

/**
 * Findings in a run's review.json, and any problem with the file. `report verify` checks the
 * signature.
 */
export function readReviewFindings(
  dir: string,
): ReviewSummary & { readonly problem: Message | null } {
  // Most runs have no review, and one existence check is cheaper than two failed reads.
  if (!existsSync(join(dir, "review.json"))) return { problem: null };
  const { review, problem } = readReview(dir);
  if (review === null) return { problem };
  return {
    review: { decision: review.decision, reportedTo: review.reportedTo },
    findings: review.findings,
    problem,
  };
}
