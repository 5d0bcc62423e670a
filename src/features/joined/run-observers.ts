// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { ObserveRun } from "../../runner/run/observer.ts";
import { runObservers as alarms } from "../alarms/adds/run-observers.ts";
import { runObservers as applications } from "../applications/adds/run-observers.ts";
import { runObservers as backups } from "../backups/adds/run-observers.ts";
import { runObservers as runbooks } from "../runbooks/adds/run-observers.ts";
import { runObservers as sites } from "../sites/adds/run-observers.ts";

export const featureRunObservers: readonly ObserveRun[] = [...alarms, ...applications, ...backups, ...runbooks, ...sites];
