// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { RunbookRunner } from "../../runner/steps/runbook-runner.ts";
import { runbookRunners as runbooks } from "../runbooks/adds/runbook-runners.ts";

export const featureRunbookRunners: readonly RunbookRunner[] = [...runbooks];
