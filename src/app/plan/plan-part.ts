import type { Plan } from "../../core/plan.ts";
import type { Registry } from "../../core/playbook.ts";
import type { Target } from "../../core/target/target.ts";
import type { TargetName } from "../../core/target/target-type.ts";
import type { RunOptions } from "../../runner/run-options.ts";
import type { Io } from "../io.ts";

/** The plan of several playbooks. The feature that reads it merges in the rest of its content. */
export interface SavedSuite {
  readonly digest: string;
  readonly plans: readonly Plan[];
  readonly plannedFor: TargetName;
}

/** Something that a plan or its file can hold beyond the steps of one playbook. */
export interface PlanPart {
  /** Adds to each step what it is expected to do, for `plan --predict`. */
  readonly predict?: (
    io: Io,
    target: Target,
    registry: Registry,
    plans: readonly Plan[],
  ) => Promise<readonly Plan[]>;
  /** Checks this part's fields in a saved step, because the digest may not cover them. */
  readonly isValidStep?: (step: Readonly<Record<string, unknown>>) => boolean;
  /** Follows a run's steps, to compare them with this part; undefined if the plan lacks it. */
  readonly watch?: (plan: Plan) => Promise<RunOptions["watchSteps"]>;
  /** Reads a suite's plan and recomputes its digest; null if the file holds none. */
  readonly parseSuite?: (
    file: Readonly<Record<string, unknown>>,
    isPlan: (value: unknown) => boolean,
  ) => SavedSuite | null;
}
