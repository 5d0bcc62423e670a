// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { Drill } from "../../core/drill.ts";
import { drills as applications } from "../applications/adds/drills.ts";
import { drills as backups } from "../backups/adds/drills.ts";
import { drills as databases } from "../databases/adds/drills.ts";
import { drills as rebuild } from "../rebuild/adds/drills.ts";
import { drills as runbooks } from "../runbooks/adds/drills.ts";
import { drills as sites } from "../sites/adds/drills.ts";

export const featureDrills: readonly Drill[] = [...applications, ...backups, ...databases, ...rebuild, ...runbooks, ...sites];
