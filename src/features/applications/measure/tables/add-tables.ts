// Adds what an upgrade or rollback did to the application's own tables to a run's verdict and
// findings. A table that lost its rows fails, and one that could not be compared is a doubt.

import type { NotChecked } from "../../../../core/records/not-checked.ts";
import { type CheckResult, worstVerdict } from "../../../../measure/checkers/checker.ts";
import { type Draft, WEIGHT } from "../../../../measure/findings/draft.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import { joinSentences } from "../../../../measure/fold/words.ts";
import type { Opinion } from "../../../../measure/judges/run-judge.ts";
import { distinctTexts, joinTexts } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import type { WorkloadResult } from "../../core/records.ts";
import type { TablesCompared } from "../../core/table-records.ts";
import { recordCause } from "../causes/cause.ts";
import { type JudgedLoss, judgeLosses } from "./judge-losses.ts";
import {
  abbreviateCounted,
  describeChange,
  describeLoss,
  describeUnchecked,
  describeVanished,
  hasTables,
  nameChange,
  summarizeTables,
} from "./table-words.ts";

/** The count of test rows leads, whether the news is good or bad. */
const TABLES_WEIGHT = WEIGHT.loss - 1;

/** Adds each store's tables to an opinion that already has the workloads' and stores' rows. */
export function addTables(opinion: Opinion, collected: Collected): Opinion {
  const tables = collected.entries.flatMap(({ type, data }) =>
    type === "tables.compared" ? [data] : [],
  );
  if (tables.length === 0) return opinion;
  const losses = judgeLosses(tables, collected);
  const hasLoss = (name: unknown): boolean => losses.some(({ workload }) => workload === name);
  // A rollback's run upgrades again, and the first of the two changes stands for the store.
  const rows = [...Map.groupBy(tables.filter(hasTables), ({ workload }) => workload).values()]
    .flatMap((same) => same.slice(0, 1))
    .filter(({ workload }) => !hasLoss(workload));
  return {
    ...opinion,
    impactCheckers: { ...opinion.impactCheckers, tables: () => losses.map(checkLoss) },
    listDrafts: (steps) => [
      ...(opinion.listDrafts?.(steps) ?? []).map(
        (draft): Draft =>
          draft.verdict === "met" && hasLoss(draft.subject) ? { ...draft, isPartial: true } : draft,
      ),
      ...losses.map(draftLoss),
      ...rows.map(draftRow),
      ...tables.flatMap(draftNotes),
    ],
    notChecked: [...(opinion.notChecked ?? []), ...tables.flatMap(listUnchecked)],
    limitations: [
      ...(opinion.limitations ?? []),
      ...distinctTexts(
        tables.flatMap(({ unchecked, workload }) =>
          unchecked.map((each) => describeUnchecked(each, workload)),
        ),
      ),
    ],
    recordFields: (steps) => {
      const fields = opinion.recordFields?.(steps);
      const workloads = fields?.workloads?.map((row) =>
        losses.filter(({ workload }) => workload === row.name).reduce(addToRow, row),
      );
      return { ...fields, ...(workloads && { workloads }), tables };
    },
  };
}

function checkLoss({ verdict, what }: JudgedLoss): CheckResult {
  return { verdict, text: what, isItemized: true };
}

function draftLoss({ workload, verdict, what, figure, cause, advice }: JudgedLoss): Draft {
  return {
    kind: verdict === "missed" ? "loss" : "doubt",
    subject: say`${workload} tables`,
    what,
    figure,
    verdict,
    weight: TABLES_WEIGHT,
    ...(cause !== undefined && { cause: cause.what }),
    advice,
  };
}

function draftRow(compared: TablesCompared): Draft {
  const { workload, withRows, changeCount, unchecked } = compared;
  const figure = summarizeTables(compared);
  const isClean = withRows > 0 && unchecked.length === 0;
  return {
    kind: "check",
    subject: say`${workload} tables`,
    what: say`Tables of ${workload}: ${figure}.`,
    figure,
    weight: TABLES_WEIGHT,
    ...(changeCount > 0 || compared.compared === 0
      ? { verdict: null }
      : { verdict: "met", ...(!isClean && { isPartial: true }) }),
  };
}

function draftNotes(compared: TablesCompared): readonly Draft[] {
  const { workload, changes, changeCount, losses } = compared;
  const note = { kind: "caveat", subject: say`Note`, verdict: null, isAlwaysShown: true } as const;
  const vanished = describeVanished(compared);
  // The finding of a loss names its tables.
  const told = new Set(losses.flatMap(({ kind, tables }) => (kind === "moved" ? [] : tables)));
  const others = changes.filter(({ oldPods, table }) => oldPods === undefined && !told.has(table));
  const list = abbreviateCounted(
    others.map(describeChange),
    others.length + changeCount - changes.length,
  );
  const advice = say`Check that the release which still runs no longer uses those names. If it does, drop or rename them one release later.`;
  return [
    ...(vanished === undefined ? [] : [{ ...note, what: vanished, advice }]),
    ...(others.length === 0
      ? []
      : [{ ...note, what: say`During ${nameChange(compared)}, ${workload} changed: ${list}.` }]),
    ...losses
      .filter(({ kind }) => kind === "moved")
      .map((loss) => ({ ...note, what: describeLoss(loss, compared) })),
  ];
}

function listUnchecked({ workload, unchecked, losses }: TablesCompared): readonly NotChecked[] {
  return [
    ...unchecked.map(
      ({ names }): NotChecked =>
        names.length === 0
          ? { kind: "table", names: [workload] }
          : { kind: "table", of: workload, names },
    ),
    ...losses
      .filter(({ kind }) => kind === "moved")
      .map(({ tables }): NotChecked => ({ kind: "table", of: workload, names: tables })),
  ];
}

function addToRow(row: WorkloadResult<Text>, loss: JudgedLoss): WorkloadResult<Text> {
  // A known failure covers its requests, and never its data.
  const { isAdvisory, isPartial: _isPartial, accepted: _accepted, ...rest } = row;
  return {
    ...rest,
    verdict: isAdvisory === true ? loss.verdict : worstVerdict([row, loss]),
    measured: joinTexts([loss.figure, row.measured], ";"),
    because: joinSentences(loss.what, row.because),
    causes: [...(loss.cause === undefined ? [] : [recordCause(loss.cause)]), ...row.causes],
  };
}
