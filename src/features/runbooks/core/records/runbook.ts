// Journal events of a runbook. `step` is the playbook's step, and a *stage* is one timed part of
// following the runbook.

import type { FromMessage } from "../../../../core/records/recorded.ts";
import type { WeakSpot } from "../../../../core/records/weak-spot.ts";
import type { Piece } from "../../../../core/runbook/content.ts";
import type { RunbookStep } from "../../../../core/runbook/document.ts";

/**
 * People first notice the fault, then decide on the runbook, then take its numbered steps.
 * Firedrill itself only takes the steps.
 */
export type Stage = "notice" | "decide" | number;

export const STAGE_ANSWERS = ["done", "skipped", "other"] as const;

export interface StageAnswer {
  readonly step: string;
  readonly stage: Stage;
  /**
   * "other" means that people did something else, which `note` describes. Only Firedrill answers
   * "failed".
   */
  readonly answer: (typeof STAGE_ANSWERS)[number] | "failed";
  readonly by: string;
  readonly note?: string;
}

export interface StageAsked extends Pick<StageAnswer, "step" | "stage"> {
  /**
   * Whether the cluster was healthy when people began a numbered step. If it is missing,
   * `runbook.ended` has already weighed the answers.
   */
  readonly wasHealthy?: boolean;
}

/** The answers to "did it work?", from the worst to the best. */
export const ASSESSMENTS = ["no", "unsure", "yes"] as const;

/**
 * People's word on whether the runbook was enough, or whether a step that they replaced would have
 * worked as written.
 */
export interface Assessment extends Pick<StageAnswer, "step" | "by" | "note"> {
  /** Null for the whole runbook. */
  readonly stage: number | null;
  readonly answer: (typeof ASSESSMENTS)[number];
}

/** A reason why the runbook can't pass without an assessment. */
export interface Doubt extends Pick<Assessment, "step" | "stage"> {
  readonly kind: "replaced" | "late" | "unwatched" | "corrected" | "noted";
}

export interface DoubtRaised extends Doubt {
  /** The run waits for an answer until then, in ms since its start. */
  readonly untilMs: number;
}

/** What people may add until the run ends. It never replaces an earlier event. */
export type Amendment =
  | { readonly type: "runbook.corrected"; readonly data: StageAnswer }
  | { readonly type: "runbook.assessed"; readonly data: Assessment };

/**
 * A step with its placeholders filled in, except those that differ by machine. A blind run leaves
 * out whatever names a victim.
 */
export interface ShownStep extends Omit<RunbookStep, "markedTitle"> {
  /** Machines, or "runner". Empty if the playbook doesn't say. */
  readonly on: readonly string[];
}

/** The hand-over: from here on, others may have changed the cluster. */
export interface RunbookStarted {
  readonly step: string;
  readonly file: string;
  readonly sha256: string;
  /** The last commit that changed the file; null outside git, or if the file has changed since. */
  readonly commit: string | null;
  readonly title: string | null;
  readonly by: "people" | "firedrill";
  /** The playbook's steps whose faults it has to repair. */
  readonly faults: readonly string[];
  readonly limitMs: number;
  /** When the runner undoes the faults itself, in ms since the run's start. */
  readonly netAtMs: number;
  /** Time from the last step to a healthy cluster. Missing for a rebuild. */
  readonly healthyWithinMs?: number;
  /** Variables that point people's tools at a cluster that Firedrill created. */
  readonly variables?: Readonly<Record<string, string>>;
  readonly steps: readonly ShownStep[];
  /** The whole file. */
  readonly content?: readonly Piece[];
  /** The lines of blocks that may hold commands, but that no step runs. */
  readonly leftOutLines?: readonly number[];
}

/** One block that Firedrill ran on one machine. */
export interface BlockRan {
  readonly step: string;
  readonly stage: number;
  readonly line: number;
  readonly on: string;
  readonly tookMs: number;
  /** Null if it timed out. */
  readonly exitCode: number | null;
  /** Only with `showOutput`, and redacted. */
  readonly output?: string;
}

/** Recorded at the first check, and at each change. */
export interface RunbookHealth extends FromMessage {
  readonly step: string;
  /** The probes succeed. */
  readonly isServing: boolean;
  /** The runbook's checks pass as well. */
  readonly isHealthy: boolean;
  readonly because: string;
}

/**
 * The runner's result for a runbook. Missing if the run was stopped or killed first. People's
 * answers may still deny the runbook the credit for a repair, so the record has the final result.
 */
export interface RunbookEnded extends FromMessage {
  readonly step: string;
  /** "untested" makes the run inconclusive. */
  readonly result: "repaired" | "failed" | "untested";
  /** The cluster was still broken, so the undo that follows has to repair it. */
  readonly netFired: boolean;
  /** The place to blame for a failure. */
  readonly at: { readonly stage: number; readonly line: number } | null;
  /** A clause. */
  readonly because: string;
}

export type RunbookEvent =
  | { readonly type: "runbook.fragile"; readonly data: WeakSpot & { readonly step: string } }
  | { readonly type: "runbook.started"; readonly data: RunbookStarted }
  | { readonly type: "runbook.asked"; readonly data: StageAsked }
  | { readonly type: "runbook.doubted"; readonly data: DoubtRaised }
  | Amendment
  | { readonly type: "runbook.answered"; readonly data: StageAnswer }
  | { readonly type: "runbook.ran"; readonly data: BlockRan }
  | { readonly type: "runbook.health"; readonly data: RunbookHealth }
  | { readonly type: "runbook.ended"; readonly data: RunbookEnded };

/** A runbook, or another step of a switch, needed the API of a site that was cut off. */
export interface SiteNeeded {
  readonly type: "site.needed";
  readonly data: { readonly site: string; readonly by: string };
}

declare module "../../../../core/records/event.ts" {
  interface EventsByOwner {
    readonly runbooks: RunbookEvent | SiteNeeded;
  }
}
