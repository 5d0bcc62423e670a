// The report's section that warns of claims, Secrets and routes that an upgrade or rollback changed.
import type { RunRecord } from "../../../core/records/record.ts";
import { joinSentences } from "../../../measure/fold/words.ts";
import { list, type Section } from "../../../report/document/model.ts";
import { distinctTexts } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { listWarnings } from "../measure/release/release-warnings.ts";

export function releaseChangesPart(records: readonly RunRecord[]): Section | null {
  const warnings = listWarnings(records.flatMap(({ releaseChanges = [] }) => releaseChanges));
  const lines = distinctTexts(warnings.map(({ what, advice }) => joinSentences(what, advice)));
  if (lines.length === 0) return null;
  return {
    id: "release-changes",
    title: say`Claims, Secrets and routes that changed`,
    summary: String(lines.length),
    isOpen: true,
    body: [list(lines)],
  };
}
