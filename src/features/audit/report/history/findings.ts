// Open review findings with their age, for the index.
import type { Review } from "../../../exercises/core/records/review.ts";
import { daysBetween } from "./due.ts";

/** One finding of a run's review. */
interface IndexFinding {
  readonly id: string;
  readonly title: string;
  readonly severity: string;
  readonly owner: string | null;
  /** YYYY-MM-DD. */
  readonly due: string | null;
  readonly ticket: string | null;
  readonly status: string;
  /** ISO time or day from which its age counts. */
  readonly openedAt: string;
}

export interface OpenFinding extends IndexFinding {
  /** For an exercise's finding, its id and its suite. */
  readonly run: string;
  readonly playbook: string;
  /** Link to the run's folder, relative to the index. */
  readonly dir: string;
  readonly ageDays: number;
  /** Days since it was due; null: not overdue, or no due date. */
  readonly overdueDays: number | null;
}

/** Summary of a run's or an exercise's review; empty without one. */
export interface ReviewSummary {
  readonly review?: Pick<Review, "decision" | "reportedTo">;
  readonly findings?: readonly IndexFinding[];
}

interface ReviewedExercise extends ReviewSummary {
  readonly dir: string;
  readonly name: string;
}

interface ReviewedRun extends ReviewSummary {
  readonly dir: string;
  readonly record: { readonly run: string; readonly playbook: { readonly name: string } };
}

/** Open findings of all reviews, overdue ones first, then the oldest. `asOf`: YYYY-MM-DD. */
export function openFindings(
  runs: readonly ReviewedRun[],
  exercises: readonly ReviewedExercise[],
  asOf: string,
): readonly OpenFinding[] {
  const reviewed = [
    ...runs.map(({ dir, record, findings }) => ({
      dir,
      run: record.run,
      playbook: record.playbook.name,
      findings,
    })),
    ...exercises.map(({ dir, name, findings }) => ({ dir, run: dir, playbook: name, findings })),
  ];
  return reviewed
    .flatMap(({ dir, run, playbook, findings = [] }) =>
      findings
        .filter(({ status }) => status === "open")
        .map((finding): OpenFinding => {
          const late = finding.due === null ? 0 : daysBetween(finding.due, asOf);
          return {
            ...finding,
            run,
            playbook,
            dir,
            ageDays: Math.max(0, daysBetween(finding.openedAt, asOf) || 0),
            overdueDays: late > 0 ? late : null,
          };
        }),
    )
    .sort(
      (a, b) =>
        (b.overdueDays ?? 0) - (a.overdueDays ?? 0) ||
        b.ageDays - a.ageDays ||
        (a.run < b.run ? -1 : 1),
    );
}
