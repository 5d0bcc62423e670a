// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { ProberKind } from "../../probes/probers/prober.ts";
import { probers as databases } from "../databases/adds/probers.ts";

export const featureProbers: readonly ProberKind[] = [...databases];
