// Exercises as the index and the clauses list them.
import type { Outcome } from "../../../../core/outcome.ts";
import type { Markup } from "../../../../report/html/markup.ts";
import { section, table, withNote } from "../../../../report/html/parts.ts";
import { storedEnglish } from "../../../../text/layout.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import type { ReviewSummary } from "./findings.ts";
import { dayLink, endingBadge } from "./playbook.ts";

type Statement =
  "scenario" | "risk" | "participants" | "absent" | "providers" | "assumptions" | "recoveryPlan";

export interface IndexExercise extends ReviewSummary {
  /** Its folder, relative to the index. */
  readonly dir: string;
  /** Name of its suite. */
  readonly name: string;
  readonly title: string;
  /** In the form that --target takes. */
  readonly cluster: string;
  readonly disposable: boolean;
  readonly startedAt: string;
  /** Null if it has not finished. */
  readonly outcome: Outcome | null;
  readonly leftBroken: boolean;
  readonly verdict: Text;
  readonly runs: readonly string[];
  /** From `spec.exercise`; empty for fields that are not set. */
  readonly stated: Readonly<Record<Statement, readonly string[]>>;
}

/** The table of exercises, newest first. `exercises` come oldest first. */
export function exercisesSection(exercises: readonly IndexExercise[]): Markup | false {
  if (exercises.length === 0) return false;
  return section("exercises", say`Exercises`, [
    table({
      caption: say`Exercises`,
      captionHidden: true,
      columns: [say`Exercise`, say`Outcome`, say`What happened`, say`Review`].map((title) => ({
        title,
      })),
      rows: exercises
        .toReversed()
        .map((each) => [
          withNote(storedEnglish(each.title), each.cluster),
          withNote(endingBadge(each.outcome, each.leftBroken), dayLink(each)),
          each.verdict,
          reviewText(each),
        ]),
    }),
  ]);
}

function reviewText({ review, findings = [] }: ReviewSummary): Text {
  if (review === undefined) return say`not reviewed`;
  const count = say`${counted(findings.length, "finding")}, ${findings.filter(({ status }) => status === "open").length} open`;
  return review.decision === "rejected" ? say`rejected; ${count}` : count;
}
