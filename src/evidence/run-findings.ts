// Findings of a run's review, as the index shows them.
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { IndexFinding } from "../report/index-findings.ts";
import type { Message } from "../text/say.ts";
import { readReview } from "./review-file.ts";

/** Findings in review.json of a run's folder, and what is wrong with the file. Whether its signature holds is for `report verify`. */
export function findingsOf(dir: string): { readonly findings: readonly IndexFinding[]; readonly problem: Message | null } {
  // Most runs have none: asking for the one file is cheaper than finding out that two cannot be read.
  if (!existsSync(join(dir, "review.json"))) return { findings: [], problem: null };
  const { review, problem } = readReview(dir);
  return { findings: review?.findings ?? [], problem };
}
