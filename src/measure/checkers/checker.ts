// The contract of a checker: a function that judges one aspect of a finished run as met, missed or
// inconclusive. The core and every feature judge through checkers, and the worst result wins.

import { errorText } from "../../core/errors.ts";
import type { SettledHarm } from "../../core/harm.ts";
import type { Verdict } from "../../core/outcome.ts";
import type { CheckedEffect } from "../../core/records/event.ts";
import type { ObjectiveResult } from "../../core/records/record.ts";
import { type Advised, advisedSentences } from "../../text/advised.ts";
import { sentence } from "../../text/layout.ts";
import { say, type Text } from "../../text/say.ts";
import type { Draft } from "../findings/draft.ts";
import type { Collected } from "../fold/collect.ts";

/** The parts of a run that a checker may read. */
export interface Checked {
  readonly collected: Collected;
  readonly objectives: readonly ObjectiveResult<Text>[];
  readonly harms: readonly SettledHarm<Text>[];
  /** A feature's words for an effect that failed or is unproved; null for the usual ones. */
  readonly explainEffect: (effect: CheckedEffect) => Text | null;
  /** What the plan promised, and no limit or check reports as not measured. */
  readonly unmeasured: readonly Advised[];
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
  /** Another finding reports it, with figures. */
  readonly isItemized?: boolean;
  /** Its text begins with this number of lost writes, which a headline need not repeat. */
  readonly lostWrites?: number;
}

/** By name. */
export type Checkers = Readonly<Record<string, (run: Checked) => readonly CheckResult[]>>;

export function results(verdict: Verdict, texts: readonly Text[]): readonly CheckResult[] {
  return texts.map((text) => ({ verdict, text }));
}

export function failedResults(subject: Text, texts: readonly Text[]): readonly CheckResult[] {
  return texts.map((text) => ({ verdict: "missed", text, finding: { subject } }));
}

/** An inconclusive result, whose advice says how to get a verdict. */
export function doubtWithAdvice(doubt: Advised): CheckResult {
  return { verdict: "inconclusive", text: advisedSentences(doubt), finding: doubt };
}

/** A checker that throws could not look, which is neither a pass nor a failure. */
export function runCheckers(checkers: Checkers, run: Checked): readonly CheckResult[] {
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
