// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { ProbeKind } from "../../core/probe.ts";
import { probes as databases } from "../databases/adds/probes.ts";
import { probes as sites } from "../sites/adds/probes.ts";

export const featureProbes: readonly ProbeKind[] = [...databases, ...sites];
