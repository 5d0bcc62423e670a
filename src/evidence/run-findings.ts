// Findings of a run's review, as the index shows them.
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ReviewSummary } from "../report/history/findings.ts";
import type { Message } from "../text/say.ts";
import { readReview } from "./review/file.ts";

/** Findings in review.json of a run's folder, and what is wrong with the file. Whether its signature holds is for `report verify`. */
export function findingsOf(dir: string): ReviewSummary & { readonly problem: Message | null } {
  // Most runs have none: asking for the one file is cheaper than finding out that two cannot be read.
  if (!existsSync(join(dir, "review.json"))) return { problem: null };
  const { review, problem } = readReview(dir);
  if (review === null) return { problem };
  return { review: { decision: review.decision, reportedTo: review.reportedTo }, findings: review.findings, problem };
}
