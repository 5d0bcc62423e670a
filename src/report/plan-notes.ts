import type { PlannedStep } from "../core/plan.ts";

/** Lines about a planned fault that the plan's digest doesn't cover. Plans are always in English. */
export interface PlanNotes {
  /** Stands above the lines, below their step. */
  readonly heading: string;
  /** Precedes each line for an approver, who sees them apart from what is signed. */
  readonly label: string;
  /** Empty for a step without such notes. */
  readonly ofStep: (step: PlannedStep) => readonly string[];
}
