// The changes that a run or a suite proposes.

import type { RunRecord } from "../../../core/records/record.ts";
import { listing, paragraph, type Section } from "../../../report/document/model.ts";
import { say } from "../../../text/say.ts";
import type { LikelyCause } from "../core/records.ts";

export function changesPart(records: readonly RunRecord[]): Section | null {
  const causes = listCauses(records);
  if (causes.length === 0) return null;
  return {
    id: "changes",
    title: say`Changes to make`,
    summary: String(causes.length),
    isOpen: true,
    body: causes.flatMap(({ text, patch }) => [paragraph(text), patch !== "" && listing(patch)]),
  };
}

/** Each cause once, although it may explain several runs. */
function listCauses(records: readonly RunRecord[]): readonly LikelyCause[] {
  const all = records.flatMap(({ workloads = [] }) => workloads.flatMap(({ causes }) => causes));
  return [...new Map(all.map((cause) => [cause.patch || cause.text, cause])).values()];
}
