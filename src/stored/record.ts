// Gives the run.json of another version the shape of today's record. Nothing here judges: the
// outcome, the verdicts, the figures and the sentences stay as they were stored.
import type { Outcome, Verdict } from "../core/outcome.ts";
import { type Finding, rankFindings } from "../core/records/finding.ts";
import type { RunRecord } from "../core/records/record.ts";
import { sentence } from "../text/layout.ts";
import { messageText, say, type Text } from "../text/say.ts";
import { isObject, ownField } from "../util/json.ts";
import { version } from "../util/version.ts";

/** Up to 0.5, a record has no findings, and up to 0.6 no headline. */
export type StoredRecord = Omit<RunRecord, "headline" | "findings"> &
  Partial<Pick<RunRecord, "headline" | "findings">>;

const OUTCOME = /^(?:Passed|Failed|Inconclusive|Refused|Aborted|Error|Still broken): /i;
const VERDICTS: Partial<Record<Outcome, Verdict>> = { passed: "met", failed: "missed" };

export function upgradeRecord(stored: StoredRecord): RunRecord {
  return {
    ...stored,
    headline: readHeadline(stored),
    findings: stored.findings ?? listFindings(stored),
    // 0.1 stopped the clock before the last poll, so a check that passed at once has no duration.
    assertions: stored.assertions.map((check) =>
      check.tookMs === 0 ? { ...check, tookMs: null } : check,
    ),
  };
}

/** "Failed: writes …" has the headline "Writes …". */
export function readHeadline({
  headline,
  verdict,
}: Pick<StoredRecord, "headline" | "verdict">): string {
  return headline ?? messageText(sentence(verdict.replace(OUTCOME, "")));
}

/** The stored verdict, followed by a row for each objective, the worst first. */
function listFindings(stored: StoredRecord): readonly Finding[] {
  const { outcome, leftBroken, objectives } = stored;
  const plain = { figure: null, limit: null, cause: null, next: null };
  const verdict = VERDICTS[outcome] ?? "inconclusive";
  const lead = leftBroken ? "broken" : "step";
  const seenFirst = objectives.toSorted((a, b) => Number(a.unseen ?? 0) - Number(b.unseen ?? 0));
  const rows = seenFirst.map(
    (each): Finding => ({
      ...plain,
      kind: each.spec.promise.kind.startsWith("rpo") ? "loss" : "limit",
      objective: each.spec.id,
      subject: each.spec.id,
      what: each.because,
      figure: each.measured,
      // "RTO ≤ 5 s" has the limit "5 s".
      limit: each.promise.replace(/^.*[≤≥] /, ""),
      verdict: each.verdict,
    }),
  );
  return [
    { ...plain, kind: lead, subject: "Drill", what: readHeadline(stored), verdict },
    ...rankFindings(rows),
  ];
}

/**
 * Translates those parts of a stored record that today's record of the same run has word for word.
 * `english` and `translated` are that record in both languages.
 */
export function translateStored<T>(stored: T, english: unknown, translated: unknown): T {
  if (JSON.stringify(stored) === JSON.stringify(english)) return (translated ?? stored) as T;
  if (Array.isArray(stored) && Array.isArray(english) && Array.isArray(translated))
    return stored.map((each: unknown, at) =>
      translateStored(each, english[at], translated[at]),
    ) as T;
  if (!isObject(stored)) return stored;
  const fields = Object.entries(stored).map(([key, value]) => [
    key,
    translateStored(value, ownField(english, key), ownField(translated, key)),
  ]);
  return Object.fromEntries(fields) as T;
}

/** Says so in the record if today's rules have judged a run that another version began. */
export function noteOtherVersion(record: RunRecord<Text>): RunRecord<Text> {
  const began = record.run.tool.version;
  if (began === version()) return record;
  const caveat = say`Firedrill ${began} began this run, and version ${version()} judged it. The rules may ask for measurements that ${began} did not record.`;
  return { ...record, notShown: [caveat, ...record.notShown] };
}
