// Puts the lost writes of each store, such as a database, into the report's table of workloads. A
// `Row` here is one workload's line in that table.

import { worstVerdict } from "../../../../measure/checkers/checker.ts";
import { joinSentences } from "../../../../measure/fold/words.ts";
import { joinTexts } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import type { StoreWrites, WorkloadResult } from "../../core/records.ts";
import type { StoreChecked } from "../../core/store-records.ts";
import { recordCause } from "../causes/cause.ts";
import type { JudgedStore } from "./judge-store.ts";

type Row = WorkloadResult<Text>;

/** Merges each store's result into its workload's row, or gives it a row of its own. */
export function addToRows(rows: readonly Row[], stores: readonly JudgedStore[]): readonly Row[] {
  const byName = new Map(rows.map((row) => [row.name, row]));
  for (const judged of stores) {
    const { workload, formerly = workload } = judged.store;
    const row = byName.get(workload) ?? byName.get(formerly);
    byName.set(
      row?.name ?? workload,
      row === undefined ? createRow(judged) : mergeRow(row, judged),
    );
  }
  return [...byName.values()];
}

/** Whether a store's verdict keeps the run from passing. */
export function isDeciding(verdict: JudgedStore["verdict"]): verdict is "missed" | "inconclusive" {
  return verdict === "missed" || verdict === "inconclusive";
}

function createRow({ store, verdict, figure, remark, what, likely, advice }: JudgedStore): Row {
  return {
    name: store.workload,
    kind: "",
    // Its rows alone can't pass a workload.
    ...(isDeciding(verdict) ? { verdict } : { verdict: "inconclusive", isAdvisory: true }),
    measured: remark === undefined ? figure : say`${figure} (${remark})`,
    because: what,
    ...(advice !== undefined && { advice }),
    requests: [],
    causes: likely === undefined ? [] : [recordCause(likely)],
    writes: describeWrites(store),
  };
}

function mergeRow(row: Row, judged: JudgedStore): Row {
  const own = createRow(judged);
  const { isAdvisory, isPartial, accepted, ...rest } = row;
  // A known failure covers its requests, and never its data.
  const isAccepted = accepted !== undefined && !isDeciding(judged.verdict);
  const counting = [row, own].filter((each) => each.isAdvisory !== true);
  const verdict = counting.length === 0 ? row.verdict : worstVerdict(counting);
  return {
    ...rest,
    verdict,
    ...(isAccepted && { accepted }),
    ...(isAdvisory && own.isAdvisory && { isAdvisory }),
    ...(verdict === "met" && (isPartial === true || !judged.isClean) && { isPartial: true }),
    measured: joinTexts([row.measured, own.measured], ";"),
    because: isDeciding(judged.verdict)
      ? joinSentences(own.because, row.because)
      : joinSentences(row.because, own.because),
    ...(own.advice !== undefined && { advice: own.advice }),
    causes: [...own.causes, ...row.causes.filter(({ id }) => id !== judged.likely?.id)],
    writes: describeWrites(judged.store),
  };
}

function describeWrites(store: StoreChecked): StoreWrites {
  if (store.kind !== "counted") return { status: store.kind };
  const { acked, lost, lostMs, numbers } = store.check;
  return { status: "counted", acknowledged: acked, lost, lostMs, lostRows: numbers.lost };
}
