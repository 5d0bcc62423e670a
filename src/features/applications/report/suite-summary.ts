// An application's part of a suite's first screen: each workload's worst result, and each cause
// once.

import { displayName } from "../../../core/playbook-names.ts";
import type { Finding } from "../../../core/records/finding.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { joinSentences } from "../../../measure/fold/words.ts";
import type { SuiteSummary } from "../../../report/opening/many-runs.ts";
import { joinWith } from "../../../text/layout.ts";
import { abbreviateList, distinctTexts, joinTexts } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { isSecondHand } from "../measure/severity.ts";
import { describeNoCause } from "../measure/workloads.ts";
import { footnoteResults } from "./sections.ts";
import { type Cell, listCells, tabulateWorkloads, type WorkloadTable } from "./workload-table.ts";

const MAX_NAMES = 5;
const UNKNOWN = "unknown";

/** Null if no run judged a workload. */
export function summarizeWorkloads(records: readonly RunRecord[]): SuiteSummary | null {
  const matrix = tabulateWorkloads(records);
  if (matrix === null) return null;
  const worst = matrix.rows.map((row) => row.worst);
  const all = listCells(records);
  const missed = all.filter((cell) => findMiss(cell) !== undefined);
  const lead = missed.find((cell) => !isSecondHand(cell)) ?? missed[0];
  const { show, legend } = footnoteResults(worst);
  return {
    table: {
      caption: say`Workloads`,
      captionHidden: true,
      isCompact: true,
      columns: [say`Workload`, say`Worst result`, say`Drill`].map((title) => ({ title })),
      rows: worst.map((cell) => [cell.name, show(cell), nameDrill(cell)]),
    },
    records: records.filter(({ workloads }) => workloads !== undefined),
    findings: missed.flatMap((cell) => findMiss(cell) ?? []),
    lead: lead && findMiss(lead),
    causes: listCauses(worst, all),
    fixedNotes: [...(legend.length > 0 ? [joinWith(legend, " · ")] : []), ...listUnjudged(matrix)],
  };
}

function findMiss({ name, record }: Cell): Finding | undefined {
  return record.findings.find(({ subject, verdict }) => subject === name && verdict === "missed");
}

function nameDrill({ record }: Cell): string {
  return displayName(record.run.playbook).replace(/^application\//, "");
}

function listDistinct(names: readonly string[]): Text {
  return abbreviateList([...new Set(names)], MAX_NAMES);
}

/** Words each cause as its first cell has it, and names the other workloads that share it. */
function listCauses(worst: readonly Cell[], all: readonly Cell[]): SuiteSummary["causes"] {
  const found = [...worst, ...all].flatMap((cell) => {
    const { name, causes } = cell;
    const { causedBy, cause } = findMiss(cell) ?? {};
    // A cause in the cluster, such as DNS, is in the run's finding.
    if (causedBy !== undefined && cause != null) return [{ name, key: causedBy, what: cause }];
    if (causes.length === 0 && cause != null && worst.includes(cell))
      return [{ name, key: UNKNOWN, what: cause }];
    return causes.map(({ id, blames = [], text, what = text }) => ({
      name,
      key: [id, ...blames].join(),
      what,
    }));
  });
  return [...Map.groupBy(found, ({ key }) => key)].map(([key, same]) => {
    const replaces = same.map(({ what }) => what);
    const names = [...new Set(same.map(({ name }) => name))];
    if (key === UNKNOWN) return { text: describeNoCause(listDistinct(names)).what, replaces };
    const shared = names.length > 1 ? say`Same cause in ${listDistinct(names.slice(1))}.` : "";
    return { text: joinSentences(replaces[0] ?? "", shared), replaces };
  });
}

/** Names the drills that gave no verdict on a workload whose row shows another drill's. */
function listUnjudged({ rows }: WorkloadTable): readonly Text[] {
  const hidden = rows
    .filter(({ worst }) => worst.isAdvisory !== true)
    .flatMap(({ cells }) => cells.flatMap((cell) => (cell?.isAdvisory === true ? [cell] : [])));
  const parts = [...Map.groupBy(hidden, nameDrill)].map(([drill, cells]) => {
    const names = listDistinct(cells.map(({ name }) => name));
    const results = joinTexts(distinctTexts(cells.map(({ measured }) => measured)));
    return say`${names} in ${drill} (${results})`;
  });
  return parts.length === 0 ? [] : [say`No verdict on ${joinTexts(parts, ";")}.`];
}
