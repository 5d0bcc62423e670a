// Each workload's result with the changes to make, and what was deployed.
import type { RunRecord } from "../../../core/records/record.ts";
import {
  badge,
  code,
  paragraph,
  phrase,
  plainTable,
  type Section,
  section,
  table,
  verdictBadge,
  withNote,
} from "../../../report/document/model.ts";
import { listNames } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { DEPLOYED_COLUMNS, listDeployed, tabulateWorkloads } from "./workload-table.ts";

export function workloadsPart({ workloads }: RunRecord): Section | null {
  if (workloads === undefined) return null;
  const title = say`Workloads`;
  const rows = workloads.map(({ name, kind, verdict, measured, because, requests }) => [
    withNote(name, kind),
    verdictBadge(verdict),
    withNote(measured, verdict === "inconclusive" ? because : ""),
    phrase(...requests.map(code)),
  ]);
  const columns = [say`Workload`, say`Verdict`, say`Measured`, say`Request`];
  return {
    id: "workloads",
    title,
    summary: String(rows.length),
    body: [plainTable(title, columns, rows)],
  };
}

export function deployedPart({ facts }: RunRecord): Section | null {
  const deployed = facts?.deployed;
  if (deployed === undefined) return null;
  return {
    id: "deployed",
    title: say`Deployed`,
    summary: listNames(deployed.sources.map(({ path, chart }) => chart ?? path)),
    body: [
      table({
        caption: say`Deployed`,
        captionHidden: true,
        columns: DEPLOYED_COLUMNS.map((title) => ({ title })),
        rows: listDeployed(deployed).map(([name, about, digest]) => [name, about, code(digest)]),
      }),
      paragraph(
        say`The digest of manifests or a chart covers every object, without secret values.`,
      ),
    ],
  };
}

export function workloadMatrix(records: readonly RunRecord[]): Section | null {
  const matrix = tabulateWorkloads(records);
  if (matrix === null) return null;
  const rows = matrix.rows.map(({ workload, cells }) => [
    workload,
    ...cells.map((cell) => (cell === null ? "" : badge(cell.verdict, cell.measured))),
  ]);
  return section("workloads", say`Workloads`, [
    plainTable(say`Workloads`, [say`Workload`, ...matrix.columns], rows),
  ]);
}
