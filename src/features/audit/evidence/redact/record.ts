// Makes the run.json for a redacted copy of another version's run, which keeps its stored result.
import type { RunRecord } from "../../../../core/records/record.ts";
import { createPrinter, readRunEvents } from "../../../../evidence/read-run.ts";
import { digestResult } from "../../../../measure/fold/result-digest.ts";
import { OUTCOME_WORD } from "../../../../measure/fold/verdict.ts";
import { type StoredRecord, upgradeRecord } from "../../../../stored/record.ts";
import { ENGLISH, messageText, say } from "../../../../text/say.ts";
import { copyLine, type LineRedaction } from "./lines.ts";
import { RESULT_FIELDS } from "./may-leave.ts";

/** The parts of a record that repeat the journal, and hold no verdict. */
const JOURNALED: ReadonlySet<string> = new Set<keyof RunRecord>([
  "schema",
  "run",
  "startedAt",
  "finishedAt",
  "durationMs",
  "complete",
  "journal",
  "plan",
  "planDigest",
  "facts",
  "approval",
  "guards",
  "assertions",
  "remarks",
  "probes",
  "leaders",
  "sentinelPrefix",
  "data",
  "ledgers",
  "stalls",
  "residue",
  "aborted",
  "recoveredLater",
  "notes",
]);

const LEFT_OUT = say`this redacted copy has the figures of the result, but not its explanations or caveats.`;

/**
 * A stored sentence can't be redacted, because its words and values look alike. So the redacted
 * journal in `dir` words the result, if it has the stored one. If not, only the figures stay.
 */
export function redactRecord(stored: RunRecord, dir: string, rules: LineRedaction): RunRecord {
  const worded = createPrinter(dir, readRunEvents(dir))(ENGLISH);
  if (listFigures(worded) === listFigures(stored)) return worded;
  const copy = (part: object): object =>
    copyLine({ ...part }, RESULT_FIELDS, rules, new Set()).copy;
  return upgradeRecord({
    ...Object.fromEntries(Object.entries(worded).filter(([key]) => JOURNALED.has(key))),
    ...copy(stored),
    steps: worded.steps.map((step, at) => ({
      ...step,
      ...copy({ recoveries: stored.steps[at]?.recoveries ?? [] }),
    })),
    verdict: messageText(say`${OUTCOME_WORD[stored.outcome]}: ${LEFT_OUT}`),
    reasons: [],
    notShown: [],
  } as unknown as StoredRecord);
}

function listFigures(record: RunRecord): string {
  const times = record.steps.flatMap(({ recoveries }) =>
    recoveries.map(({ measured }) => measured?.valueMs),
  );
  return [digestResult(record), ...times].join();
}
