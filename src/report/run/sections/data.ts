// Report section on whether acknowledged writes survived.
import type { SentinelCheck } from "../../../core/records/event.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { dataLedgerFinding, truncateRanges } from "../../../measure/ledgers.ts";
import { formatCount } from "../../../text/count.ts";
import { listNames } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import {
  type Block,
  badge,
  facts,
  type Inline,
  paragraph,
  passFailBadge,
  phrase,
  type Section,
  table,
} from "../../document/model.ts";
import { dataFinding, isLossCounted } from "../data-finding.ts";

export function dataPart(record: RunRecord): Section | null {
  const { data } = record;
  if (data === null) return null;
  const isBad = data.lost > 0 || data.mismatched > 0 || data.wentBackwards || !data.hashesAgree;
  return {
    id: "data",
    title: say`Data`,
    summary:
      data.complete && data.acked === 0 ? say`Firedrill wrote no test data.` : dataFinding(data),
    isOpen: isBad,
    body: [
      lostKeys(data, record.sentinelPrefix),
      table({
        caption: say`Firedrill's own test writes during the run. Each has a sequence number and was sent only once`,
        columns: [
          { title: say`Count` },
          { title: say`Writes`, numeric: true },
          { title: say`Meaning` },
        ],
        rows: countRows(data),
      }),
      facts([
        [say`Last acknowledged revision`, formatCount(data.highestAckedRevision)],
        [say`Revision at the check`, formatCount(data.revisionNow)],
        [
          say`Revision went backwards`,
          passFailBadge(
            !data.wentBackwards,
            say`no`,
            say`yes: watch caches can't detect the rollback`,
          ),
        ],
        [
          say`Members hold the same data (HashKV)`,
          phrase(passFailBadge(data.hashesAgree, say`yes`, say`no`), hashes(data)),
        ],
      ]),
    ],
  };
}

export function dataLedgerParts({ ledgers = [] }: RunRecord): readonly Section[] {
  return ledgers.map((check) => {
    const {
      probe,
      complete,
      acked,
      failed,
      indeterminate,
      landed,
      lost,
      doubled,
      reordered,
      stale,
      numbers,
    } = check;
    const withNumbers = (meaning: Text, which: string): Text =>
      which === "" ? meaning : say`${meaning}: ${truncateRanges(which)}`;
    const readBack = [
      [say`Lost`, badCount(lost), withNumbers(say`acknowledged and missing`, numbers.lost)],
      [say`Doubled`, badCount(doubled), withNumbers(say`present more than once`, numbers.doubled)],
      [
        say`Reordered`,
        badCount(reordered),
        withNumbers(say`stored before an earlier write`, numbers.reordered),
      ],
      [
        say`Stale`,
        formatCount(stale),
        say`writes that were acknowledged but not yet visible to the next read; this is not an error`,
      ],
      [
        say`Unanswered but present`,
        formatCount(landed),
        say`writes that were stored but never acknowledged; this is not an error`,
      ],
    ];
    return {
      id: `rows-${probe}`,
      title: say`Rows of "${probe}"`,
      summary: dataLedgerFinding(check),
      isOpen: lost + doubled + reordered > 0,
      body: [
        table({
          caption: say`Firedrill's own test writes during the run. Each has a sequence number and was sent only once`,
          columns: [
            { title: say`Count` },
            { title: say`Writes`, numeric: true },
            { title: say`Meaning` },
          ],
          rows: [
            [say`Sent`, formatCount(acked + failed + indeterminate), say`all writes`],
            [
              say`Acknowledged`,
              formatCount(acked),
              say`the datastore acknowledged these writes as durable`,
            ],
            [say`Failed{@calls}`, formatCount(failed), say`no connection, or read-only`],
            [
              say`Unanswered`,
              formatCount(indeterminate),
              say`writes that timed out and may or may not have been stored`,
            ],
            ...(complete ? readBack : []),
          ],
        }),
      ],
    };
  });
}

function badCount(count: number): Inline {
  return count > 0 ? badge("missed", formatCount(count)) : "0";
}

function hashes(data: SentinelCheck): Text {
  const each = Object.entries(data.hashes).map(([member, hash]) => `${member} ${hash}`);
  return each.length === 0 ? "" : say`(${listNames(each)})`;
}

/** Lists lost writes by the sequence numbers that end their keys. */
function lostKeys(data: SentinelCheck, prefix: string | null): Block | false {
  if (data.lostExamples.length === 0) return false;
  const more = data.lost - data.lostExamples.length;
  const head = say`Lost keys:`;
  const listed = listNames(data.lostExamples.map(String));
  const numbers = more > 0 ? say`${listed} and ${formatCount(more)} more{@keys}` : listed;
  return paragraph(
    prefix === null
      ? say`${head} sequence numbers ${numbers}.`
      : say`${head} sequence numbers ${numbers} under ${prefix}.`,
  );
}

function countRows(data: SentinelCheck): readonly (readonly Inline[])[] {
  return [
    [say`Sent`, formatCount(data.acked + data.failed + data.indeterminate), say`all writes`],
    [say`Acknowledged`, formatCount(data.acked), say`etcd acknowledged these writes as durable`],
    [say`Present`, formatCount(data.present), say`found by the check`],
    [
      say`Lost`,
      isLossCounted(data) ? badCount(data.lost) : say`not measured`,
      say`acknowledged and missing`,
    ],
    [
      say`Changed`,
      badCount(data.mismatched),
      say`writes that came back with a different value or an older revision`,
    ],
    [say`Failed{@calls}`, formatCount(data.failed), say`rejected by etcd`],
    [
      say`Unanswered`,
      formatCount(data.indeterminate),
      say`writes that timed out and may or may not have been stored`,
    ],
    [
      say`Unanswered but present`,
      formatCount(data.landed),
      say`writes that were stored but never acknowledged; this is not an error`,
    ],
  ];
}
