import { recoveryPrinter } from "../../../cli/print/recovery.ts";
import { printRuns } from "../../../cli/print/runs.ts";
import { renderError } from "../../../cli/render-error.ts";
import type { Language } from "../../../text/say.ts";
import { printIndex } from "../../audit/cli/print/index-page.ts";
import { printRehearsal } from "../../backups/cli/print/rehearsal.ts";
import { printExercise } from "../../exercises/cli/print.ts";
import { printExercisePlan } from "../../exercises/cli/print-exercise-plan.ts";
import { exerciseDisplay } from "../../exercises/cli/progress/exercise-display.ts";
import type { FleetPrinter } from "../app/pod.ts";

/** Makes a pod's log match the output of the equivalent commands. */
export function fleetPrinter(language: Language): FleetPrinter {
  const noFlags = (): readonly string[] => [];
  return {
    exerciseDisplay,
    runs: (io, done, spoken) => printRuns(io, done, { language: spoken }),
    exercisePlan: (io, planned, out) => printExercisePlan(io, planned, { out, words: noFlags }),
    exercise: (io, result, { planFile = "", operatorKey }) =>
      printExercise(io, result, { language }, [
        "--plan",
        planFile,
        ...(operatorKey === undefined ? [] : ["--operator-key", operatorKey]),
      ]),
    rehearsal: (io, rehearsal) => printRehearsal(io, rehearsal, { language }, noFlags),
    recovery: (io, hasSwept) => recoveryPrinter(io, { language }, hasSwept),
    index: (io, file, history) => printIndex(io, file, history, language),
    error: (io, error) => renderError(error, io),
  };
}
