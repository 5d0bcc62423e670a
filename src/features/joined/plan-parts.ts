// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { PlanPart } from "../../app/plan/plan-part.ts";
import { planParts as exercises } from "../exercises/adds/plan-parts.ts";
import { planParts as predictions } from "../predictions/adds/plan-parts.ts";

export const featurePlanParts: readonly PlanPart[] = [...exercises, ...predictions];
