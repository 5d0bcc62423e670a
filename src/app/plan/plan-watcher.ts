import type { Plan } from "../../core/plan.ts";
import { featurePlanParts } from "../../features/joined/plan-parts.ts";
import type { RunOptions } from "../../runner/run-options.ts";

/** The first watcher that a part of the saved plan asks for, if any. */
export async function planWatcher(plan: Plan): Promise<RunOptions["watchSteps"]> {
  for (const { watch } of featurePlanParts) {
    const watcher = await watch?.(plan);
    if (watcher !== undefined) return watcher;
  }
  return undefined;
}
