// exercise.json: what an exercise's journal and its runs fold to.
import type { Text } from "../../text/say.ts";
import type { Outcome } from "../outcome.ts";
import type { DrillResult, ExercisePlan, ExerciseResult } from "./exercise.ts";
import type { ObjectiveResult } from "./record.ts";
import type { ReviewFinding } from "./review.ts";

export interface DrillRecord<Words = string> extends DrillResult {
  readonly drill: number;
  readonly title: Words;
  /** The run that counts; null where none does. */
  readonly run: string | null;
  /** Runs that were interrupted. */
  readonly attempts: readonly string[];
  readonly victims: readonly string[];
  readonly plannedVictims: readonly string[];
  readonly objectives: readonly ObjectiveResult[];
  /** How many of its objectives still have a shipped example value as their limit; absent where none has. */
  readonly exampleLimits?: number;
  /** The same drill in the last exercise. */
  readonly before: DrillResult | null;
}

/** What the measurements suggest as a finding. A review makes it one, under the same id. */
export interface Proposal<Words = string> {
  readonly id: string;
  readonly severity: ReviewFinding["severity"];
  readonly title: Words;
  readonly owner: string | null;
}

export interface TimelineEntry<Words = string> {
  readonly at: string;
  readonly kind: "event" | "note" | "decision";
  readonly text: Words;
  readonly by: string | null;
}

export interface ExerciseRecord<Words = string> extends Pick<ExercisePlan, "name" | "brief" | "target" | "plannedBy" | "plannedAt"> {
  readonly schema: "firedrill.dev/exercise/v1";
  readonly id: string;
  readonly title: Words;
  readonly planDigest: string;
  readonly journalHead: string;
  readonly startedAt: string;
  readonly endedAt: string;
  /** "open": it is running, or its runner died. */
  readonly state: "finished" | "paused" | "open";
  readonly operators: readonly string[];
  readonly approvers: readonly string[];
  readonly outcome: Outcome;
  readonly leftBroken: boolean;
  readonly exitCode: number;
  readonly verdict: Words;
  readonly drills: readonly DrillRecord<Words>[];
  readonly leftOut: readonly { readonly playbook: string; readonly title: Words; readonly reasons: readonly Words[] }[];
  readonly previous: ExerciseResult | null;
  readonly proposals: readonly Proposal<Words>[];
  readonly timeline: readonly TimelineEntry<Words>[];
}

export type FoldedExercise = ExerciseRecord<Text>;
