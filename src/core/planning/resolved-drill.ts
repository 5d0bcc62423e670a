import type { Plan } from "../plan.ts";
import type { Danger } from "./danger.ts";

/** A playbook that was planned against a live cluster, and can run there. */
export interface ResolvedDrill {
  readonly title: string;
  readonly file: string;
  /**
   * Parameters that were set, or looked up in the cluster. The run uses these without repeating the
   * lookups.
   */
  readonly set: Readonly<Record<string, string>>;
  readonly dangers: readonly Danger[];
  /** Maximum duration, including the undo. */
  readonly longestMs: number;
  /** The victims are those picked at planning time. The run picks again by the same rule. */
  readonly plan: Plan;
}
