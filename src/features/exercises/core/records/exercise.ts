// An exercise: several drills under one plan, one approval and one report. Its journal names the
// runs; each run keeps its own.
import { z } from "zod";
import { briefShape, type ExerciseBrief } from "../../../../core/exercise-brief.ts";
import type { ObjectiveSpec } from "../../../../core/objective.ts";
import type { ResolvedDrill } from "../../../../core/planning/resolved-drill.ts";
import type { UsedApproval } from "../../../../core/records/approval.ts";
import type { DrillStatus } from "../../../../core/records/drill-status.ts";
import type { Environment } from "../../../../core/target/environment.ts";
import type { Text } from "../../../../text/say.ts";
import type { Severity } from "../../../readiness/core/records.ts";
import type { RunbookTimes } from "../../../runbooks/core/records/runbook-result.ts";

export function assumptionText(stated: ExerciseBrief["assumptions"][number]): string {
  return typeof stated === "string" ? stated : stated.assumption;
}

/** An objective's limit, and who chose it. */
export interface PlannedLimit {
  readonly id: string;
  readonly promise: ObjectiveSpec["promise"];
  /** The value is the one that Firedrill ships. */
  readonly isDefault: boolean;
  /** The team's own words on where it comes from; null for none, or for Firedrill's. */
  readonly source: string | null;
}

export interface PlannedDrill extends ResolvedDrill {
  /** Its objectives in words, which only stored plans have. */
  readonly limits?: readonly string[];
  readonly objectives?: readonly PlannedLimit[];
}

/**
 * The drills of an exercise, and their target. Unlike a single run's plan, all of this is covered
 * by its digest.
 */
export interface ExercisePlan {
  readonly name: string;
  readonly title: string;
  /** The suites and playbooks on the planner's command line. */
  readonly named: readonly string[];
  readonly brief: ExerciseBrief | null;
  readonly target: {
    readonly type: string;
    readonly name: string;
    readonly environment: Environment;
    readonly fingerprint: string;
    readonly versions: Readonly<Record<string, string>>;
  };
  readonly plannedBy: string;
  readonly plannedAt: string;
  readonly drills: readonly PlannedDrill[];
  /** Playbooks that can't run on this cluster. */
  readonly leftOut: readonly {
    readonly playbook: string;
    /** AREA/NAME for a shipped playbook. */
    readonly displayName?: string;
    readonly title: string;
    readonly reasons: readonly Text[];
  }[];
}

const strings = z.record(z.string(), z.string());
const planShape = z.object({
  name: z.string().regex(/^[a-z0-9-]+$/),
  title: z.string(),
  named: z.array(z.string()),
  brief: briefShape.nullable(),
  target: z.object({
    type: z.string(),
    name: z.string(),
    environment: z.string(),
    fingerprint: z.string(),
    versions: strings,
  }),
  plannedBy: z.string(),
  plannedAt: z.string(),
  drills: z
    .array(
      z.object({
        title: z.string(),
        file: z.string(),
        set: strings,
        dangers: z.array(z.string()),
        longestMs: z.number(),
        limits: z.array(z.string()).optional(),
        objectives: z.array(z.object({ id: z.string(), promise: z.object({}) })).optional(),
      }),
    )
    .min(1),
  leftOut: z.array(
    z.object({
      playbook: z.string(),
      displayName: z.string().optional(),
      title: z.string(),
      reasons: z.array(z.unknown()),
    }),
  ),
});

/** Validates everything except each drill's own plan. */
export function isExercisePlan(value: unknown): value is ExercisePlan {
  return planShape.safeParse(value).success;
}

export const ANSWERS = ["go", "skip", "stop"] as const;
export type Answer = (typeof ANSWERS)[number];

/**
 * Why an exercise paused. `broken`: damage by a drill. `incident`: damage by something else.
 * `guard`: a window, a freeze, an unhealthy cluster or a suspended runner.
 */
export type PauseCause = "stopped" | "guard" | "incident" | "broken" | "error";

/** A restore is one from a backup; the others are losses. */
export type Disaster = "machine" | "restore" | "site";

/** The baseline for the next exercise. */
export interface ExerciseResult {
  readonly id: string;
  readonly startedAt: string;
  readonly drills: readonly DrillResult[];
}

export interface DrillResult {
  readonly playbook: string;
  readonly status: DrillStatus;
  /** By objective; 0 where no interruption was seen. */
  readonly recoveriesMs: Readonly<Record<string, number>>;
  readonly lostWrites: number | null;
  readonly runbooks?: readonly RunbookTimes[];
}

/** What `firedrill check` found before a session's first drill. */
export interface ExerciseCheck<Words = Readonly<Record<string, string>>> {
  readonly checkedAt: string;
  /** The reason that the cluster could not be checked. */
  readonly problem: Words | null;
  /** Open findings by rule and severity, worst first. The journal has their words by language. */
  readonly findings: readonly {
    readonly rule: string;
    readonly severity: Severity;
    readonly count: number;
    readonly what: Words;
    readonly fix: Words;
  }[];
  readonly accepted: number;
  readonly passed: number;
  readonly notChecked: readonly { readonly rule: string; readonly why: Words }[];
}

interface Session {
  readonly by: string;
  readonly host: string;
  readonly version: string;
  readonly approval: UsedApproval | null;
  /** The id of the signing key; null without one.0, like `check`. */
  readonly signedBy?: string | null;
  readonly check?: ExerciseCheck;
}

interface EventData {
  readonly "exercise.started": Session & {
    readonly id: string;
    readonly digest: string;
    readonly plan: ExercisePlan;
    readonly previous: ExerciseResult | null;
    /** Those that no drill of the plan rehearses. */
    readonly notPlanned?: readonly Disaster[];
  };
  readonly "exercise.continued": Session;
  readonly "drill.asked": { readonly drill: number };
  readonly "drill.answered": {
    readonly drill: number;
    readonly answer: Answer;
    readonly by: string;
    readonly reason?: string;
  };
  readonly "drill.started": { readonly drill: number; readonly run: string };
  /**
   * `events` and `head` pin the run's journal at this point. An interrupted drill runs again when
   * the exercise continues.
   */
  readonly "drill.ended": {
    readonly drill: number;
    readonly run: string;
    readonly interrupted: boolean;
    readonly events: number;
    readonly head: string;
  };
  readonly note: { readonly kind: "note" | "decision"; readonly text: string; readonly by: string };
  /** `voids` is a drill later found to have been disturbed by an incident. */
  readonly "exercise.paused": {
    readonly cause: PauseCause;
    readonly why: Text;
    readonly voids?: number;
  };
  /** Its `check` also knows of the restores that the exercise drilled. */
  readonly "exercise.finished": { readonly health: Text; readonly check?: ExerciseCheck };
}

export type ExerciseEventBody = {
  [Type in keyof EventData]: { readonly type: Type; readonly data: EventData[Type] };
}[keyof EventData];
export type ExerciseEvent = {
  readonly seq: number;
  readonly ts: string;
  readonly prev: string;
} & ExerciseEventBody;
export type ExerciseStarted = Extract<ExerciseEvent, { type: "exercise.started" }>;
export type ExerciseEvents = readonly [ExerciseStarted, ...ExerciseEvent[]];

export interface DrillProgress {
  readonly drill: number;
  readonly planned: PlannedDrill;
  readonly state: "waiting" | "running" | "interrupted" | "skipped" | "done";
  /** Its runs, oldest first. */
  readonly runs: readonly string[];
}

export function drillProgress(events: ExerciseEvents): readonly DrillProgress[] {
  return events[0].data.plan.drills.map((planned, index) => {
    const drill = index + 1;
    const runs: string[] = [];
    let state: DrillProgress["state"] = "waiting";
    for (const { type, data } of events) {
      if (type === "exercise.paused" && data.voids === drill) state = "interrupted";
      if (!("drill" in data) || data.drill !== drill) continue;
      if (type === "drill.answered" && data.answer === "skip") state = "skipped";
      if (type === "drill.ended") state = data.interrupted ? "interrupted" : "done";
      if (type === "drill.started") {
        state = "running";
        runs.push(data.run);
      }
    }
    return { drill, planned, state, runs };
  });
}

export function drillsLeft(events: ExerciseEvents): readonly DrillProgress[] {
  return drillProgress(events).filter(({ state }) => state !== "done" && state !== "skipped");
}

/** The runner's last event. Skips notes and answers, which people can add at any time. */
export function lastStep(events: ExerciseEvents): ExerciseEvent {
  return events.findLast(({ type }) => type !== "note" && type !== "drill.answered") ?? events[0];
}
