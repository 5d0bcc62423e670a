// Whether acknowledged writes are still there.
import type { SentinelCheck } from "../core/event.ts";
import type { RunRecord } from "../core/record.ts";
import type { Messages } from "../text/messages.ts";
import { formatCount } from "../text/count.ts";
import { dataFinding } from "./data-finding.ts";
import { type Cell, code, facts, holdsBadge, type Part, paragraph, table } from "./html-parts.ts";
import { fill, type Markup, markup } from "./markup.ts";

export function dataPart(record: RunRecord, text: Messages): Part | null {
  const { data } = record;
  const say = text.detail.data;
  if (data === null) return null;
  const isBad = data.lost > 0 || data.mismatched > 0 || data.wentBackwards || !data.hashesAgree;
  return {
    id: "data",
    title: say.title,
    finding: dataFinding(data, text),
    isOpen: isBad,
    body: [
      lostKeys(data, record.sentinelPrefix, text),
      table({
        caption: say.caption,
        columns: [{ title: say.count }, { title: say.writes, numeric: true }, { title: say.means }],
        rows: countRows(data, text),
      }),
      facts([
        [say.lastAcked, formatCount(data.highestAckedRevision)],
        [say.atCheck, formatCount(data.revisionNow)],
        [say.wentBack, holdsBadge(!data.wentBackwards, say.no, say.yesWentBack)],
        [say.agree, markup`${holdsBadge(data.hashesAgree, say.yes, say.no)} ${hashes(data, text)}`],
      ]),
    ],
  };
}

function hashes(data: SentinelCheck, { fold, detail }: Messages): string {
  const each = Object.entries(data.hashes).map(([member, hash]) => `${member} ${hash}`);
  return each.length === 0 ? "" : detail.data.hashes(each.join(fold.comma));
}

/** Which writes are gone: the numbers that end their keys. */
function lostKeys(data: SentinelCheck, prefix: string | null, { fold, detail }: Messages): Markup | false {
  if (data.lostExamples.length === 0) return false;
  const more = data.lost - data.lostExamples.length;
  const say = detail.data;
  const head = markup`<strong class="missed"><span aria-hidden="true">✗</span> ${say.lostKeys}</strong>`;
  const listed = data.lostExamples.join(fold.comma);
  const numbers = more > 0 ? say.andMore(listed, more) : listed;
  return paragraph(prefix === null ? fill(say.lost, head, numbers) : fill(say.lostUnder, head, numbers, code(prefix)));
}

function countRows(data: SentinelCheck, { detail }: Messages): readonly (readonly Cell[])[] {
  const { rows } = detail.data;
  const bad = (count: number): Cell => (count > 0 ? markup`<strong class="missed">✗ ${formatCount(count)}</strong>` : "0");
  const row = ([name = "", meaning = ""]: readonly string[], count: Cell): readonly Cell[] => [name, count, meaning];
  return [
    row(rows.written, formatCount(data.acked + data.failed + data.indeterminate)),
    row(rows.acknowledged, formatCount(data.acked)),
    row(rows.present, formatCount(data.present)),
    row(rows.lost, bad(data.lost)),
    row(rows.mismatched, bad(data.mismatched)),
    row(rows.failed, formatCount(data.failed)),
    row(rows.indeterminate, formatCount(data.indeterminate)),
    row(rows.landed, formatCount(data.landed)),
  ];
}
