// Adds an application's sections to the reports of a run and of a suite: the workloads' verdicts,
// changed claims and Secrets, changes to make, evidence of failures, and what was deployed.

import type { SectionSource } from "../../../report/run/section-source.ts";
import { changesPart } from "../report/changes.ts";
import { evidencePart } from "../report/evidence.ts";
import { releaseChangesPart } from "../report/release-changes.ts";
import { deployedPart, workloadMatrix, workloadsPart } from "../report/sections.ts";
import { summarizeWorkloads } from "../report/suite-summary.ts";
import { tablesPart } from "../report/tables.ts";

export const sections: readonly SectionSource[] = [
  {
    after: "objectives",
    order: 10,
    ofRun: (record) => [
      workloadsPart(record),
      releaseChangesPart([record]),
      tablesPart([record]),
      changesPart([record]),
      evidencePart(record),
    ],
    summarizeSuite: summarizeWorkloads,
    ofSuite: (records) => [
      workloadMatrix(records),
      releaseChangesPart(records),
      tablesPart(records),
      changesPart(records),
    ],
  },
  { after: "residue", order: 10, ofRun: (record) => [deployedPart(record)] },
];
