// Ends a run: announces its verdict, and writes the journal's last events.

import { recordField } from "../../core/records/recorded.ts";
import { type Journal, readJournal } from "../../journal/journal.ts";
import { judge } from "../../measure/fold/fold.ts";
import { version } from "../../util/version.ts";
import { appendIfPossible } from "../acts.ts";
import type { Announcer } from "../announce.ts";

type Verdict = ReturnType<typeof judge>;

/** Judges a run from its journal on disk, and sends the verdict to the webhooks. */
export async function announceVerdict(journal: Journal, announce: Announcer): Promise<Verdict> {
  const { events } = readJournal(journal.file);
  const verdict = judge(events);
  for (const notice of await announce.finish(verdict, events))
    appendIfPossible(journal, {
      type: "note",
      data: { kind: "warning", ...recordField("text", notice) },
    });
  return verdict;
}

export function sealJournal(journal: Journal, verdict: Verdict): void {
  appendIfPossible(journal, {
    type: "run.finished",
    data: {
      outcome: verdict.outcome,
      leftBroken: verdict.leftBroken,
      reasons: verdict.reasons,
      verdicts: verdict.verdicts,
    },
  });
  appendIfPossible(journal, {
    type: "run.sealed",
    data: { events: journal.count(), sealedBy: version(), resultDigest: verdict.resultDigest },
  });
}
