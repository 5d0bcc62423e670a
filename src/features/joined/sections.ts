// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { SectionSource } from "../../report/run/section-source.ts";
import { sections as applications } from "../applications/adds/sections.ts";
import { sections as backups } from "../backups/adds/sections.ts";
import { sections as predictions } from "../predictions/adds/sections.ts";
import { sections as runbooks } from "../runbooks/adds/sections.ts";
import { sections as sites } from "../sites/adds/sections.ts";

export const featureSections: readonly SectionSource[] = [...applications, ...backups, ...predictions, ...runbooks, ...sites];
