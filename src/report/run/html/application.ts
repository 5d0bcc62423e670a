// Each workload's result with the changes to make, and what was deployed.
import type { RunRecord } from "../../../core/records/record.ts";
import { listNames } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import { type Markup, markup } from "../../html/markup.ts";
import {
  code,
  type Part,
  paragraph,
  section,
  table,
  verdictBadge,
  withNote,
} from "../../html/parts.ts";
import { DEPLOYED_COLUMNS, listCauses, listDeployed } from "../application.ts";

export function workloadsSection(record: RunRecord): Markup | null {
  const { workloads } = record;
  if (workloads === undefined) return null;
  const causes = listCauses([record]);
  return section("workloads", say`Workloads`, [
    table({
      caption: say`Workloads`,
      captionHidden: true,
      columns: [say`Workload`, say`Verdict`, say`Measured`, say`Request`].map((title) => ({
        title,
      })),
      rows: workloads.map(({ name, kind, verdict, measured, because, requests }) => [
        withNote(name, kind),
        verdictBadge(verdict),
        verdict === "inconclusive" ? withNote(measured, because) : measured,
        markup`${requests.map((request) => markup`${code(request)} `)}`,
      ]),
    }),
    causes.length > 0 && markup`<h3>${say`Changes to make`}</h3>`,
    ...causes.flatMap(({ text, patch }) => [
      paragraph(text),
      patch !== "" && paragraph(code(patch)),
    ]),
  ]);
}

export function deployedPart({ facts }: RunRecord): Part | null {
  const deployed = facts?.deployed;
  if (deployed === undefined) return null;
  return {
    id: "deployed",
    title: say`Deployed`,
    finding: listNames(deployed.sources.map(({ path, chart }) => chart ?? path)),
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
