// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { AddedCommand } from "../../cli/command-entry.ts";
import { commands as audit } from "../audit/adds/commands.ts";
import { commands as backups } from "../backups/adds/commands.ts";
import { commands as exercises } from "../exercises/adds/commands.ts";
import { commands as fleet } from "../fleet/adds/commands.ts";
import { commands as offsite } from "../offsite/adds/commands.ts";
import { commands as readiness } from "../readiness/adds/commands.ts";
import { commands as rebuild } from "../rebuild/adds/commands.ts";

export const featureCommands: readonly AddedCommand[] = [...audit, ...backups, ...exercises, ...fleet, ...offsite, ...readiness, ...rebuild];
