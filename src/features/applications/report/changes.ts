// The report's section "Changes to make": the likely causes of each failed workload, and its patch.
import type { RunRecord } from "../../../core/records/record.ts";
import { listing, paragraph, type Section } from "../../../report/document/model.ts";
import { say } from "../../../text/say.ts";
import { mergePatches } from "./merge-patches.ts";

export function changesPart(records: readonly RunRecord[]): Section | null {
  const explained = records
    .flatMap(({ workloads = [] }) => workloads)
    .filter(({ causes }) => causes.length > 0);
  if (explained.length === 0) return null;
  const byWorkload = [...Map.groupBy(explained, ({ name }) => name).values()];
  return {
    id: "changes",
    title: say`Changes to make`,
    summary: String(byWorkload.length),
    isOpen: true,
    body: byWorkload.flatMap((results) => {
      const causes = results.flatMap((result) => result.causes);
      // A cause may explain several runs.
      const distinct = new Map(causes.map(({ id, text }) => [id, text]));
      return [
        ...[...distinct.values()].map(paragraph),
        ...mergePatches(causes.map(({ patch }) => patch)).map(listing),
      ];
    }),
  };
}
