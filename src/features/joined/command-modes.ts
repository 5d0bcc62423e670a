// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { CommandMode } from "../../cli/command-mode.ts";
import { commandModes as applications } from "../applications/adds/command-modes.ts";
import { commandModes as exercises } from "../exercises/adds/command-modes.ts";
import { commandModes as gate } from "../gate/adds/command-modes.ts";
import { commandModes as offsite } from "../offsite/adds/command-modes.ts";
import { commandModes as runbooks } from "../runbooks/adds/command-modes.ts";

export const featureCommandModes: readonly CommandMode[] = [...applications, ...exercises, ...gate, ...offsite, ...runbooks];
