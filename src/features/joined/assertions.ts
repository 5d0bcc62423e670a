// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { Assertion } from "../../core/assertion.ts";
import { assertions as alarms } from "../alarms/adds/assertions.ts";
import { assertions as databases } from "../databases/adds/assertions.ts";

export const featureAssertions: readonly Assertion[] = [...alarms, ...databases];
