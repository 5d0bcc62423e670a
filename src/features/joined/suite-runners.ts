// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { SuiteRunner } from "../../cli/run/suite-runner.ts";
import { suiteRunners as exercises } from "../exercises/adds/suite-runners.ts";

export const featureSuiteRunners: readonly SuiteRunner[] = [...exercises];
