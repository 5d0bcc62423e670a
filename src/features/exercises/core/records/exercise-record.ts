// exercise.json, computed from an exercise's journal and its runs.

import type { ObjectiveSpec } from "../../../../core/objective.ts";
import type { Outcome, Verdict } from "../../../../core/outcome.ts";
import type { Proposal } from "../../../../core/records/proposal.ts";
import type { ObjectiveResult } from "../../../../core/records/record.ts";
import type { Text } from "../../../../text/say.ts";
import type {
  Disaster,
  DrillResult,
  ExerciseCheck,
  ExercisePlan,
  ExerciseResult,
} from "./exercise.ts";

export interface LimitRecord<Words = string> {
  readonly id: string;
  readonly promise: ObjectiveSpec["promise"];
  readonly limit: Words;
  /** Null if the drill did not run, or left this objective out. */
  readonly result: { readonly verdict: Verdict; readonly measured: Words } | null;
  /** Who chose the value. A stored plan may not say. */
  readonly origin: "default" | "team" | "unknown";
  /** Where the team says that it comes from. */
  readonly source: string | null;
}

export interface DrillRecord<Words = string> extends DrillResult {
  readonly drill: number;
  readonly title: Words;
  /** The run that counts, if any. */
  readonly run: string | null;
  /** Runs that were interrupted. */
  readonly attempts: readonly string[];
  readonly victims: readonly string[];
  readonly plannedVictims: readonly string[];
  readonly objectives: readonly ObjectiveResult[];
  readonly limits?: readonly LimitRecord<Words>[];
  /** Number of its objectives that still use one of Firedrill's defaults; absent if none do. */
  readonly exampleLimits?: number;
  /** The same drill in the last exercise. */
  readonly before: DrillResult | null;
}

export interface TimelineEntry<Words = string> {
  readonly at: string;
  readonly kind: "event" | "note" | "decision";
  readonly text: Words;
  readonly by: string | null;
}

export interface ExerciseRecord<Words = string>
  extends Pick<ExercisePlan, "name" | "brief" | "target" | "plannedBy" | "plannedAt"> {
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
  /** The ids of the keys that it ran with, and null if it ran without. */
  readonly signedBy?: readonly (string | null)[];
  readonly check?: ExerciseCheck<Words>;
  readonly outcome: Outcome;
  readonly leftBroken: boolean;
  readonly exitCode: number;
  readonly verdict: Words;
  readonly drills: readonly DrillRecord<Words>[];
  readonly leftOut: readonly {
    readonly playbook: string;
    /** AREA/NAME for a shipped playbook. */
    readonly displayName?: string;
    readonly title: Words;
    readonly reasons: readonly Words[];
  }[];
  /** The disasters that no planned drill rehearses. */
  readonly notPlanned?: readonly Disaster[];
  readonly previous: ExerciseResult | null;
  readonly proposals: readonly Proposal<Words>[];
  readonly timeline: readonly TimelineEntry<Words>[];
}

export type FoldedExercise = ExerciseRecord<Text>;
