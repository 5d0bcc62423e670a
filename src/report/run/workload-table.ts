// The closing summary of several runs on one application: each workload against each fault, and
// the changes to make.
import type { LikelyCause } from "../../core/records/application.ts";
import type { RunRecord } from "../../core/records/record.ts";
import { type Language, messageText, say } from "../../text/say.ts";
import { wrapper } from "../columns.ts";
import { escapeHtml, escapeMarkdown, oneLine, plainText } from "../html/escape.ts";
import { listCauses, tabulateWorkloads } from "./application.ts";

/** Empty unless the runs judged workloads. `records` must be printed in `language`. */
export function renderWorkloadSummary(
  records: readonly RunRecord[],
  width: number,
  language: Language,
): string {
  const wrap = wrapper(width, language);
  const table = tabulateWorkloads(records);
  const results = (table?.rows ?? []).flatMap(({ workload, cells }) => [
    workload,
    ...cells.flatMap((cell, index) =>
      cell === null
        ? []
        : [
            ...wrap(say`${table?.columns[index] ?? ""}: ${cell.measured}`, "  ", `${cell.sign} `),
            ...(cell.verdict === "inconclusive" ? wrap(oneLine(cell.because), "    ") : []),
          ],
    ),
  ]);
  const changes = listCauses(records).flatMap(({ text, patch }) => [
    "",
    ...wrap(oneLine(text), "  "),
    ...(patch === ""
      ? []
      : [
          "",
          ...plainText(patch)
            .split("\n")
            .map((line) => `    ${line}`),
        ]),
  ]);
  const blocks = [
    results,
    changes.length === 0 ? [] : [messageText(say`Changes to make`, language), ...changes],
  ];
  return blocks.map((lines) => (lines.length === 0 ? "" : `\n${lines.join("\n")}\n`)).join("");
}

export function workloadTableMarkdown(records: readonly RunRecord[], language: Language): string {
  const table = tabulateWorkloads(records);
  if (table === null) return "";
  const row = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => escapeMarkdown(cell)).join(" | ")} |\n`;
  const head = [messageText(say`Workload`, language), ...table.columns];
  const rows = table.rows.map(({ workload, cells }) =>
    row([workload, ...cells.map((cell) => (cell === null ? "" : `${cell.sign} ${cell.measured}`))]),
  );
  return `${row(head)}|${" --- |".repeat(head.length)}\n${rows.join("")}\n`;
}

export function changesMarkdown(causes: readonly LikelyCause[], language: Language): string {
  if (causes.length === 0) return "";
  const parts = causes.flatMap(({ text, patch }) => [
    escapeMarkdown(text),
    ...(patch === "" ? [] : [`<pre lang="yaml">${escapeHtml(plainText(patch))}</pre>`]),
  ]);
  return `${[`**${messageText(say`Changes to make`, language)}**`, ...parts].join("\n\n")}\n\n`;
}
