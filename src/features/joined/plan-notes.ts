// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { PlanNotes } from "../../report/plan-notes.ts";
import { planNotes as predictions } from "../predictions/adds/plan-notes.ts";

export const featurePlanNotes: readonly PlanNotes[] = [...predictions];
