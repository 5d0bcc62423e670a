import type { PlanPart } from "../../../app/plan/plan-part.ts";
import { parseSavedExercise } from "../app/saved-exercise.ts";

export const planParts: readonly PlanPart[] = [
  {
    parseSuite: parseSavedExercise,
  },
];
