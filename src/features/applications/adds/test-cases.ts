import type { TestCaseSource } from "../../../report/run/test-case.ts";
import { workloadCase } from "../report/workload-case.ts";

export const testCases: readonly TestCaseSource[] = [
  { position: "after objectives", ofRun: ({ workloads = [] }) => workloads.map(workloadCase) },
];
