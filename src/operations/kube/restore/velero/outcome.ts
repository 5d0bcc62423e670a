// The outcome for each item in a Velero backup, both as the report's list and as findings for the verdict. Pure.
import { type BackupFinding, finding, type Question } from "../../../../core/backup/inspection.ts";
import { type Thing, thing } from "../../../../core/backup/restored.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import { groupBy } from "../../../../util/group-by.ts";

/** Limit per question and answer. The report's item list is always complete. */
const MAX_FINDINGS = 10;

export interface Outcome extends Thing {
  readonly problem?: { readonly question: Question; readonly answer: BackupFinding["answer"]; readonly cure: Text | null };
}

/** The backup is at fault. */
export function missing(question: Question, what: string, note: Text, cure: Text | null = null): Outcome {
  return { ...thing(what, "missing", note), problem: { question, answer: "no", cure } };
}

/** This cluster is at fault, and the backup may be good. */
export function unchecked(what: string, note: Text, cure: Text): Outcome {
  return { ...thing(what, "leftOut", note), problem: { question: "whole", answer: "unknown", cure } };
}

export function flagged(question: Question, what: string, note: Text, state: Thing["state"] = "leftOut"): Outcome {
  return { ...thing(what, state, note), problem: { question, answer: "warning", cure: null } };
}

export function thingOf({ problem: _problem, ...rest }: Outcome): Thing {
  return rest;
}

export function findingsOf(outcomes: readonly Outcome[], ignore: readonly string[]): readonly BackupFinding[] {
  const all = outcomes.flatMap(({ what, note, message, problem }) =>
    problem === undefined || ignore.includes(what)
      ? []
      : [finding(problem.question, problem.answer, say`${what}: ${message ?? note}`, problem.cure)],
  );
  return [...groupBy(all, ({ question, answer }) => `${question} ${answer}`).values()].flatMap((group) => {
    const next = group[MAX_FINDINGS];
    if (next === undefined) return group;
    return [
      ...group.slice(0, MAX_FINDINGS),
      finding(next.question, next.answer, say`${counted(group.length - MAX_FINDINGS, "more item")} not listed`),
    ];
  });
}
