import type { Drill } from "../../../core/drill.ts";
import { rollingRestart } from "../drills/rolling-restart/index.ts";

export const drills: readonly Drill[] = [rollingRestart];
