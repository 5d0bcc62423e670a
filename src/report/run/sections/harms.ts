// All harm that the run saw, and what accounts for each.

import type { RunRecord } from "../../../core/records/record.ts";
import { say } from "../../../text/say.ts";
import { type Section, table } from "../../document/model.ts";
import { describeSettlement } from "../harms.ts";

export function harmsPart({ harms }: RunRecord): Section | null {
  if (harms === undefined) return null;
  const open = harms.filter(({ status }) => status === "not-judged");
  return {
    id: "harms",
    title: say`Harm`,
    summary: say`${harms.length} seen, ${open.length} not judged`,
    body: [
      table({
        caption: say`Outages, failed requests and damage to data`,
        columns: [{ title: say`Harm` }, { title: say`Result` }],
        rows: harms.map((harm) => [harm.summary, describeSettlement(harm)]),
      }),
    ],
  };
}
