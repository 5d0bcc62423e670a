// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { CommandPart } from "../../cli/command-part.ts";
import { commandParts as offsite } from "../offsite/adds/command-parts.ts";
import { commandParts as predictions } from "../predictions/adds/command-parts.ts";
import { commandParts as readiness } from "../readiness/adds/command-parts.ts";
import { commandParts as runbooks } from "../runbooks/adds/command-parts.ts";
import { commandParts as sites } from "../sites/adds/command-parts.ts";

export const featureCommandParts: readonly CommandPart[] = [...offsite, ...predictions, ...readiness, ...runbooks, ...sites];
