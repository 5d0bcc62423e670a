import type { PlanNotes } from "../../../report/plan-notes.ts";
import { plannedLines } from "../report/text.ts";

export const planNotes: readonly PlanNotes[] = [
  {
    heading: "predicted, not tested",
    label: "predicted",
    ofStep: ({ prediction }) => plannedLines(prediction),
  },
];
