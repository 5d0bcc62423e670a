// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { RunPreparer } from "../../app/run/run-preparer.ts";
import { runPreparers as applications } from "../applications/adds/run-preparers.ts";

export const featureRunPreparers: readonly RunPreparer[] = [...applications];
