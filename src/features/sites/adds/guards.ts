import type { FeatureGuard } from "../../../runner/guards/feature-guard.ts";
import { checkSwitch, listSiteLedgers } from "../runner/guards.ts";

export const guards: readonly FeatureGuard[] = [
  { listSharedProbes: listSiteLedgers, checkMethod: checkSwitch },
];
