// Several runs of one command as a document.

import type { Outcome } from "../../core/outcome.ts";
import { displayName } from "../../core/playbook-names.ts";
import { tallyDrills } from "../../core/records/drill-status.ts";
import type { RunRecord } from "../../core/records/record.ts";
import { featureSections } from "../../features/joined/sections.ts";
import { counted, type Language, say } from "../../text/say.ts";
import type { ReportDocument } from "../document/model.ts";
import { openRuns, type TabledRun } from "../opening/many-runs.ts";
import { layOutOpening } from "../opening/opening.ts";
import { sortSources } from "./section-source.ts";

const WORST_FIRST: readonly Outcome[] = [
  "failed",
  "error",
  "aborted",
  "refused",
  "inconclusive",
  "passed",
];

export interface Suite {
  readonly runs: readonly TabledRun[];
  /** Also true if the cluster did not recover between two runs. */
  readonly leftBroken: boolean;
}

export function worstOutcome(statuses: readonly TabledRun["status"][]): Outcome {
  return WORST_FIRST.find((each) => statuses.includes(each)) ?? "error";
}

export function toSuite(records: readonly RunRecord[]): Suite {
  return {
    runs: records.map((record) => ({
      name: displayName(record.run.playbook),
      status: record.outcome,
      record,
    })),
    leftBroken: records.some(({ leftBroken }) => leftBroken),
  };
}

export function suiteDocument({ runs, leftBroken }: Suite, language: Language): ReportDocument {
  const records = runs.flatMap(({ record }) => record ?? []);
  const outcome = worstOutcome(runs.map(({ status }) => status));
  const tally = tallyDrills(runs, 0);
  const sections = sortSources(featureSections)
    .flatMap(({ ofSuite }) => ofSuite?.(records) ?? [])
    .filter((each) => each !== null);
  const hasWorkloadTable = sections.some(({ isAlwaysShown }) => isAlwaysShown);
  const opening = openRuns(
    { outcome, leftBroken },
    tally,
    runs.map((run) => ({ ...run, hasWorkloadTable })),
  );
  const unexplained = leftBroken &&
    !records.some((record) => record.leftBroken) && {
      sentence: say`The cluster did not recover after the last drill, so the others did not run.`,
      next: { text: say`See what is wrong, and repair it now:`, commands: ["firedrill status"] },
    };
  return {
    title: say`Suite of ${counted(runs.length, "drill")}`,
    labels: [],
    opening: layOutOpening({ ...opening, ...unexplained }, language),
    sections,
  };
}
