// The attempts in the index, from the run's folder if it exists, else from the ledger.

import type { Outcome } from "../../../../core/outcome.ts";
import { lastingTarget } from "../../../../core/records/subject.ts";
import { type Message, messageText, say } from "../../../../text/say.ts";
import { compareText } from "../../../../util/compare.ts";
import type { ReviewSummary } from "./findings.ts";
import { compareSubjects, groupBySubject, type Retirement, type SubjectGroup } from "./subjects.ts";
import { type RunSummary, subjectKey } from "./summary.ts";

export interface IndexEntry extends ReviewSummary {
  /** Link to the run's folder, relative to the index. */
  readonly dir: string;
  readonly record: RunSummary;
  /**
   * Headline in the page's language, computed lazily because it reads the journal. Defaults to the
   * record's English one.
   */
  readonly sentence?: () => string;
}

/** One attempt from the ledger. `outcome` is null if it was never closed. */
export interface IndexAttempt {
  readonly run: string;
  readonly playbook: string;
  readonly target: string;
  readonly subject?: string | undefined;
  readonly drills?: readonly string[] | undefined;
  readonly operator: string;
  readonly openedAt: string;
  readonly outcome: Outcome | null;
  readonly detail: string | null;
}

/** The fields of a ledger line that `pairAttempts` needs. */
export interface LedgerLine {
  readonly ts: string;
  readonly event: "opened" | "closed";
  readonly run: string;
  readonly playbook: string;
  readonly target: string;
  readonly subject?: string;
  readonly drills?: readonly string[];
  readonly operator: string;
  readonly outcome: Outcome | null;
  readonly detail: string | null;
}

/** Pairs the ledger's lines: one attempt for each opened run, in the ledger's order. */
export function pairAttempts(lines: readonly LedgerLine[]): readonly IndexAttempt[] {
  const attempts = new Map<string, IndexAttempt>();
  for (const line of lines) {
    const { ts, event, run, playbook, target, subject, drills, operator, outcome, detail } = line;
    const known = attempts.get(run);
    if (known === undefined)
      attempts.set(run, {
        run,
        playbook,
        target,
        subject,
        drills,
        operator,
        openedAt: ts,
        outcome,
        detail,
      });
    else if (event === "closed") attempts.set(run, { ...known, outcome, detail });
  }
  return [...attempts.values()];
}

/** An attempt's target in --target form. */
export function attemptCluster({ target }: Pick<IndexAttempt, "target">): string {
  const [type = ""] = target.split(":");
  return lastingTarget(target) || (type === "standalone" || type === "" ? "local" : type);
}

export interface IndexRow {
  readonly run: string;
  readonly startedAt: string;
  readonly target: string;
  readonly operator: string;
  readonly outcome: Outcome | null;
  readonly hasResult: boolean;
  readonly text: string;
  /** Translatable placeholder for `text` when no reason was recorded. */
  readonly unsaid: Message | null;
  /** Null if the attempt is in the ledger but has no folder. */
  readonly entry: IndexEntry | null;
}

export interface IndexGroup extends Omit<SubjectGroup<IndexRow>, "attempts"> {
  /** Oldest first. */
  readonly rows: readonly IndexRow[];
}

/**
 * Runs and attempts merged by run id, grouped by playbook, target and subject; groups in
 * alphabetical order.
 */
export function groupRuns(
  runs: readonly IndexEntry[],
  attempts: readonly IndexAttempt[],
  retirements: readonly Retirement[] = [],
): readonly IndexGroup[] {
  const known = new Set(runs.map((entry) => entry.record.run));
  const fromRuns = runs.map((entry) => ({ ...subjectKey(entry.record), row: entryRow(entry) }));
  const fromLedger = attempts
    .filter(({ run }) => !known.has(run))
    .map((each) => ({
      playbook: each.playbook,
      target: lastingTarget(each.target),
      subject: each.subject ?? null,
      row: attemptRow(each),
    }));
  const all = [...fromRuns, ...fromLedger].sort(
    ({ row: a }, { row: b }) => compareText(a.startedAt, b.startedAt) || compareText(a.run, b.run),
  );
  return groupBySubject(
    all,
    ({ row: { run, startedAt, hasResult }, ...key }) => ({
      ...key,
      run,
      startedAt,
      canJoin: !hasResult,
    }),
    retirements,
  )
    .map(({ attempts: members, ...group }) => ({ ...group, rows: members.map(({ row }) => row) }))
    .sort(compareSubjects);
}

function entryRow(entry: IndexEntry): IndexRow {
  const { run, outcome, startedAt, target, operator, text, hasResult } = entry.record;
  return {
    run,
    startedAt,
    target: target.name,
    operator,
    outcome,
    hasResult,
    text,
    unsaid: null,
    entry,
  };
}

function attemptRow(attempt: IndexAttempt): IndexRow {
  const { run, target, operator, outcome, openedAt: startedAt } = attempt;
  const fallback =
    outcome === null
      ? say`Never finished: the runner died, or is still running.`
      : say`No reason was recorded.`;
  const unsaid = attempt.detail !== null ? null : fallback;
  const text = unsaid === null ? (attempt.detail ?? "") : messageText(unsaid);
  const hasResult = outcome === "passed" || outcome === "failed";
  return { run, startedAt, target, operator, outcome, hasResult, text, unsaid, entry: null };
}
