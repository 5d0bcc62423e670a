// The outcome for each item in a Velero backup, both as the report's list and as findings for the
// verdict. Pure.

import { counted, say, type Text } from "../../../../text/say.ts";
import { type BackupFinding, finding, type Question } from "../../core/inspection.ts";
import { type RestoredItem, restoredItem } from "../../core/restored.ts";

/** Limit per question and answer. The report's item list is always complete. */
const MAX_FINDINGS = 10;

export interface Outcome extends RestoredItem {
  readonly problem?: {
    readonly question: Question;
    readonly answer: BackupFinding["answer"];
    readonly advice: Text | null;
  };
}

/** An item that did not come back, for which the backup is at fault. */
export function missing(
  question: Question,
  what: string,
  note: Text,
  advice: Text | null = null,
): Outcome {
  return { ...restoredItem(what, "missing", note), problem: { question, answer: "no", advice } };
}

/** An item that this cluster could not check. The backup may be good. */
export function unchecked(what: string, note: Text, advice: Text): Outcome {
  return {
    ...restoredItem(what, "leftOut", note),
    problem: { question: "whole", answer: "unknown", advice },
  };
}

export function flagged(
  question: Question,
  what: string,
  note: Text,
  state: RestoredItem["state"] = "leftOut",
): Outcome {
  return {
    ...restoredItem(what, state, note),
    problem: { question, answer: "warning", advice: null },
  };
}

export function outcomeToThing({ problem: _problem, ...rest }: Outcome): RestoredItem {
  return rest;
}

export function outcomeFindings(
  outcomes: readonly Outcome[],
  ignore: readonly string[],
): readonly BackupFinding[] {
  const all = outcomes.flatMap(({ what, note, message, problem }) =>
    problem === undefined || ignore.includes(what)
      ? []
      : [
          finding(
            problem.question,
            problem.answer,
            say`${what}: ${message ?? note}`,
            problem.advice,
          ),
        ],
  );
  return [...Map.groupBy(all, ({ question, answer }) => `${question} ${answer}`).values()].flatMap(
    (group) => {
      const next = group[MAX_FINDINGS];
      if (next === undefined) return group;
      return [
        ...group.slice(0, MAX_FINDINGS),
        finding(
          next.question,
          next.answer,
          say`${counted(group.length - MAX_FINDINGS, "more item")} not listed`,
        ),
      ];
    },
  );
}
