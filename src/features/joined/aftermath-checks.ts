// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { AftermathCheck } from "../../runner/undo/aftermath.ts";
import { aftermathChecks as runbooks } from "../runbooks/adds/aftermath-checks.ts";
import { aftermathChecks as sites } from "../sites/adds/aftermath-checks.ts";

export const featureAftermathChecks: readonly AftermathCheck[] = [...runbooks, ...sites];
