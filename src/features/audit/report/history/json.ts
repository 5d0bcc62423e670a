// index.json, the machine-readable form of the index page. It is rebuilt with the page.

import { messageText } from "../../../../text/say.ts";
import type { IndexRow } from "./attempts.ts";
import type { PlaybookHistory } from "./history.ts";
import type { IndexModel } from "./model.ts";

/**
 * The index as JSON, one attempt per line for easy diffing. Documented in
 * docs/reference/history.md.
 */
export function indexJson(model: IndexModel): string {
  const { asOf, generatedFrom, problems, histories, findings, coverage, leftBroken } = model;
  const head = {
    schema: "firedrill.dev/index/v1",
    asOf,
    generatedFrom,
    problems: problems.map((problem) => messageText(problem)),
    leftBroken,
    playbooks: histories.map(playbook),
    exercises: model.exercises.map((exercise) => ({
      ...exercise,
      verdict: messageText(exercise.verdict),
    })),
    findings,
    coverage,
  };
  const attempts = histories.flatMap((history) =>
    history.rows.map((row) => JSON.stringify(attempt(history, row))),
  );
  return `${JSON.stringify(head).slice(0, -1)},"attempts":[\n${attempts.join(",\n")}\n]}\n`;
}

function playbook(history: PlaybookHistory): object {
  const {
    playbook: name,
    title,
    cadence,
    rows,
    last,
    lastResult,
    lastPass,
    attemptsSincePass,
    nextDue,
    overdue,
    overdueDays,
    outcomes,
  } = history;
  return {
    name,
    target: history.target,
    subject: history.subject,
    retired: history.retired,
    title,
    cadence,
    attempts: rows.length,
    outcomes,
    last: ending(last),
    lastResult: ending(lastResult),
    lastPass: lastPass === null ? null : { run: lastPass.run, startedAt: lastPass.startedAt },
    attemptsSincePass,
    nextDue,
    overdue,
    overdueDays,
  };
}

function ending(row: IndexRow | null): object | null {
  return row === null ? null : { run: row.run, startedAt: row.startedAt, outcome: row.outcome };
}

function attempt({ playbook: name, subject }: PlaybookHistory, row: IndexRow): object {
  const { run, startedAt, target, operator, outcome, hasResult, text, entry } = row;
  return {
    run,
    playbook: name,
    subject,
    startedAt,
    target,
    operator,
    outcome,
    hasResult,
    text,
    dir: entry?.dir ?? null,
    complete: entry?.record.complete ?? null,
    leftBroken: entry?.record.leftBroken ?? null,
    objectives: entry?.record.objectives ?? [],
  };
}
