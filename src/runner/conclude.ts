// A completed procedure that the playbook undoes takes service away once more, and with it the data that is measured by. What it has shown is settled first.
import { lastDataCheck } from "./finish.ts";
import type { Measuring } from "./measuring/measuring.ts";
import { recoverBetween, type SettleOptions } from "./settle.ts";
import type { StepContext } from "./step.ts";

/** What a step context concludes a recovery with, in one run. */
export function concluding(
  run: Pick<SettleOptions, "playbook" | "watch" | "journal"> & Pick<StepContext, "target">,
  measure: Measuring,
): StepContext["concludeRecovery"] {
  return async (signal) => {
    await recoverBetween({ ...run, live: measure.live, aborted: false }, signal);
    const found = await lastDataCheck(run, measure);
    run.watch.fault();
    return () => {
      if (found !== null) measure.turnBack(found);
      run.watch.injected();
    };
  };
}
