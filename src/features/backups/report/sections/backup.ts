// Details of a rehearsed backup: its identity, contents and comparison.

import type { RunRecord } from "../../../../core/records/record.ts";
import { recordedText } from "../../../../core/records/recorded.ts";
import {
  type Block,
  type Blocks,
  code,
  facts,
  passFailBadge,
  type Section,
  table,
  unfold,
} from "../../../../report/document/model.ts";
import { formatInstant, NO_VALUE } from "../../../../report/format.ts";
import { formatCount } from "../../../../text/count.ts";
import { say } from "../../../../text/say.ts";
import { differences } from "../../core/evidence.ts";
import { backupVerdicts } from "../answers.ts";
import { backupFacts, type RehearsedBackup, rehearsedBackups } from "../facts.ts";

export function backupPart(record: RunRecord): Section | null {
  const all = rehearsedBackups(record);
  const [first] = all;
  if (first === undefined) return null;
  const restores = all.every(({ found }) => found.problem === null);
  return {
    id: "backup",
    title: say`Backup`,
    summary:
      backupVerdicts(record).length > 0
        ? first.found.source
        : passFailBadge(restores, first.found.source, say`This backup can't be restored.`),
    isOpen: backupVerdicts(record).length === 0,
    body: all.flatMap((each) => backupBody(each)),
  };
}

function backupBody(rehearsed: RehearsedBackup): Blocks {
  const { found } = rehearsed;
  const expired = found.kubernetes?.certificates?.expired ?? [];
  return [
    facts([
      ...backupFacts(rehearsed),
      ...(found.sha256 === null || found.sha256 === ""
        ? []
        : [[say`SHA-256`, code(found.sha256)] as const]),
    ]),
    expired.length > 0 &&
      table({
        caption: say`Expired certificates`,
        columns: [{ title: say`Where` }, { title: say`Valid until` }],
        rows: expired.map(({ where, notAfter }) => [where, formatInstant(notAfter)]),
      }),
    found.kubernetes !== null &&
      Object.keys(found.kubernetes.objects).length > 0 &&
      unfold(say`Objects by kind`, kindsTable(rehearsed)),
    found.steps.length > 0 &&
      unfold(
        say`Checks`,
        table({
          caption: say`Checks`,
          captionHidden: true,
          columns: [{ title: say`What` }, { title: say`Result` }],
          rows: found.steps.map((step) => {
            const detail = recordedText(step.detail, step.message);
            return [step.name, passFailBadge(step.ok, detail, detail)];
          }),
        }),
      ),
  ];
}

/** Object counts by kind, with differing kinds first. */
function kindsTable({ found: { kubernetes }, comparedWith }: RehearsedBackup): Block {
  if (kubernetes === null) return table({ caption: say`Objects by kind`, columns: [], rows: [] });
  const apart = comparedWith === null ? [] : differences(kubernetes, comparedWith);
  const named = new Set(apart.map(({ kind }) => kind));
  const rest = Object.entries(kubernetes.objects).filter(
    ([kind, count]) => count > 0 && !named.has(kind),
  );
  const rows = [
    ...apart.map(
      ({ kind, backup, other }) => [kind, formatCount(backup), formatCount(other)] as const,
    ),
    ...rest.map(
      ([kind, count]) =>
        [kind, formatCount(count), formatCount(comparedWith?.objects[kind] ?? 0)] as const,
    ),
  ];
  return table({
    caption: say`Objects by kind`,
    captionHidden: true,
    columns: [
      { title: say`Kind` },
      { title: say`Backup`, numeric: true },
      ...(comparedWith === null ? [] : [{ title: comparedWith.what, numeric: true }]),
    ],
    rows:
      rows.length === 0
        ? [[NO_VALUE]]
        : rows.map((row) => row.slice(0, comparedWith === null ? 2 : 3)),
  });
}
