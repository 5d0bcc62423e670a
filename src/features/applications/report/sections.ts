// The report's tables of an application: each workload's result, and what was deployed.

import type { RunRecord } from "../../../core/records/record.ts";
import {
  badge,
  code,
  type Inline,
  list,
  paragraph,
  phrase,
  plainTable,
  type Section,
  section,
  table,
  withNote,
} from "../../../report/document/model.ts";
import { ACCEPTED_SIGN, findingBadge, PARTIAL_SIGN } from "../../../report/opening/one-run.ts";
import { joinTexts, listNames } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import type { WorkloadResult } from "../core/records.ts";
import { DEPLOYED_COLUMNS, listDeployed, tabulateWorkloads } from "./workload-table.ts";

/** The table of one run's workloads, with the verdict, measurement and requests of each. */
export function workloadsPart(record: RunRecord): Section | null {
  const { workloads } = record;
  if (workloads === undefined) return null;
  const title = say`Workloads`;
  const rows = workloads.map((each) => [
    withNote(each.name, each.kind),
    findingBadge(
      {
        ...each,
        verdict: each.isAdvisory === true ? null : each.verdict,
        ...(each.accepted !== undefined && { isAccepted: true }),
      },
      record,
    ),
    withNote(each.measured, each.verdict === "inconclusive" ? each.because : (each.accepted ?? "")),
    phrase(...each.requests.map(code)),
  ]);
  const columns = [say`Workload`, say`Verdict`, say`Measured`, say`Request`];
  return {
    id: "workloads",
    title,
    summary: String(rows.length),
    body: [plainTable(title, columns, rows)],
  };
}

/** The table of the deployed charts, manifests and images, with their digests. */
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
      ...(deployed.seal ? [paragraph(describeSeal(deployed.seal.allowedHosts))] : []),
      ...(deployed.isPartial
        ? [
            paragraph(
              say`An earlier upgrade or rollback did not finish, so parts of both releases may run.`,
            ),
          ]
        : []),
      paragraph(
        say`The digest of manifests or a chart covers every object, without secret values.`,
      ),
    ],
  };
}

function describeSeal(allowedHosts: readonly string[]): Text {
  return allowedHosts.length === 0
    ? say`The cluster was sealed: its pods could reach nothing outside it.`
    : say`The cluster was sealed: outside it, its pods could reach only ${joinTexts(allowedHosts)}.`;
}

/** A remark in brackets would make each row several lines high, so it becomes a footnote. */
const REMARK = / ?[(（]((?:[^()（）]|\([^()]*\))+)[)）]/g;

/** Shows results in cells, and lists the footnotes that they share. */
export function footnoteResults(results: readonly WorkloadResult[]): {
  readonly show: (result: WorkloadResult | null) => Inline;
  readonly legend: readonly Text[];
} {
  const notes = [
    ...new Set(
      results.flatMap(({ measured }) =>
        [...measured.matchAll(REMARK)].map(([, note = ""]) => note),
      ),
    ),
  ];
  return {
    show: (result) => cellBadge(result, notes),
    legend: [
      ...(results.some(({ isPartial }) => isPartial)
        ? [say`${PARTIAL_SIGN} means partly tested.`]
        : []),
      ...(results.some(({ accepted }) => accepted !== undefined)
        ? [say`${ACCEPTED_SIGN} means a known failure, which the suite accepts.`]
        : []),
      ...notes.map((note, index) => `[${index + 1}] ${note}`),
    ],
  };
}

/** The table of several runs, with a row for each workload and a column for each playbook. */
export function workloadMatrix(records: readonly RunRecord[]): Section | null {
  const matrix = tabulateWorkloads(records);
  if (matrix === null) return null;
  const title = say`Workloads`;
  const { show, legend } = footnoteResults(
    matrix.rows.flatMap(({ cells }) => cells).filter((cell) => cell !== null),
  );
  return section("workloads", title, [
    table({
      caption: title,
      captionHidden: true,
      isCompact: true,
      columns: [say`Workload`, ...matrix.columns].map((each) => ({ title: each })),
      rows: matrix.rows.map(({ worst, cells }) => [worst.name, ...cells.map(show)]),
    }),
    list(legend),
  ]);
}

function cellBadge(cell: WorkloadResult | null, notes: readonly string[]): Inline {
  if (cell === null) return badge("none", say`not tested`);
  const figure = cell.measured.replace(
    REMARK,
    (_all, note: string) => ` [${notes.indexOf(note) + 1}]`,
  );
  if (cell.accepted !== undefined) return badge("none", figure, ACCEPTED_SIGN);
  if (cell.isPartial === true) return badge("none", figure, PARTIAL_SIGN);
  return badge(cell.isAdvisory === true ? "none" : cell.verdict, figure);
}
