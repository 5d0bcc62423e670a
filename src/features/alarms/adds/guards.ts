import type { FeatureGuard } from "../../../runner/guards/feature-guard.ts";
import { previewAlarms } from "../runner/run-alarms.ts";

export const guards: readonly FeatureGuard[] = [{ preview: previewAlarms }];
