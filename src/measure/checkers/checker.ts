// Every feature judges a run through checkers with one three-valued result. The worst result wins.

import { errorText } from "../../core/errors.ts";
import type { SettledHarm } from "../../core/harm.ts";
import type { Verdict } from "../../core/outcome.ts";
import type { ObjectiveResult } from "../../core/records/record.ts";
import type { WorkloadResult } from "../../features/applications/core/records.ts";
import type { RunbookResult } from "../../features/runbooks/core/records/runbook-result.ts";
import type { SiteFindings } from "../../features/sites/measure/words.ts";
import { sentence } from "../../text/layout.ts";
import { say, type Text } from "../../text/say.ts";
import { splitAdvice } from "../../text/sentences.ts";
import type { Draft } from "../findings/draft.ts";
import type { Collected } from "../fold/collect.ts";

/** The parts of a run that a checker may read. */
export interface Checked {
  readonly collected: Collected;
  readonly objectives: readonly ObjectiveResult<Text>[];
  readonly harms: readonly SettledHarm<Text>[];
  readonly runbooks: readonly RunbookResult<Text>[];
  readonly workloads: readonly WorkloadResult<Text>[];
  readonly sites: SiteFindings;
  readonly finished: boolean;
  /** First integrity error in a journal that should be complete, or null. */
  readonly problem: Text | null;
}

export interface CheckResult {
  readonly verdict: Verdict;
  readonly text: Text;
  /** Absent if the checker threw. */
  readonly checker?: string;
  /** The fields of its finding that don't follow from `text`. */
  readonly finding?: Partial<Draft>;
}

export type Checker = (run: Checked) => readonly CheckResult[];

export function results(verdict: Verdict, texts: readonly Text[]): readonly CheckResult[] {
  return texts.map((text) => ({ verdict, text }));
}

/** For a text whose last sentence says how to get a verdict. */
export function doubtWithAdvice(text: Text): CheckResult {
  return { verdict: "inconclusive", text, finding: splitAdvice(text) };
}

/** A checker that throws could not look, which is neither a pass nor a failure. */
export function runCheckers(
  checkers: Readonly<Record<string, Checker>>,
  run: Checked,
): readonly CheckResult[] {
  return Object.entries(checkers).flatMap(([name, check]) => {
    try {
      return check(run).map((result) => ({ ...result, checker: name }));
    } catch (error) {
      return results("inconclusive", [
        sentence(say`check "${name}" could not be judged: ${errorText(error)}`),
      ]);
    }
  });
}

export function worstVerdict(all: readonly Pick<CheckResult, "verdict">[]): Verdict {
  return (
    (["missed", "inconclusive"] as const).find((bad) =>
      all.some(({ verdict }) => verdict === bad),
    ) ?? "met"
  );
}
