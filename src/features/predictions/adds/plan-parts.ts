import type { PlanPart } from "../../../app/plan/plan-part.ts";
import { predictionWatcher } from "../app/watch-predictions.ts";
import { predictedLossShape } from "../core/records.ts";

export const planParts: readonly PlanPart[] = [
  {
    predict: async (...args) => (await import("../app/predict.ts")).addPredictions(...args),
    watch: predictionWatcher,
    isValidStep: (step) => predictedLossShape.optional().safeParse(step["prediction"]).success,
  },
];
