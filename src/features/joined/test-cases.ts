// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { TestCaseSource } from "../../report/run/test-case.ts";
import { testCases as applications } from "../applications/adds/test-cases.ts";
import { testCases as runbooks } from "../runbooks/adds/test-cases.ts";

export const featureTestCases: readonly TestCaseSource[] = [...applications, ...runbooks];
