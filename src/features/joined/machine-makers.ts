// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { MachineMaker } from "../../targets/standalone/machine-maker.ts";
import { machineMakers as rebuild } from "../rebuild/adds/machine-makers.ts";

export const featureMachineMakers: readonly MachineMaker[] = [...rebuild];
