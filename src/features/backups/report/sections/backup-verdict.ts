// The section for every kind of backup: five answers with their evidence, and the backup's
// contents.

import type { RunRecord } from "../../../../core/records/record.ts";
import {
  type Block,
  type Blocks,
  badge,
  facts,
  type Inline,
  paragraph,
  phrase,
  type Section,
  section,
  table,
  unfold,
} from "../../../../report/document/model.ts";
import { NO_VALUE } from "../../../../report/format.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import { type Content, formatAmount, rowName } from "../../core/contents.ts";
import type { BackupAnswer, BackupVerdict } from "../../core/verdict.ts";
import { ANSWER_VERDICT, describeAnswer, QUESTION_TEXT } from "../../measure/backup-drafts.ts";
import { backupVerdicts, evidenceSentences, restoreTimeFacts, verdictFacts } from "../answers.ts";
import { LEVEL_COLUMNS, type RebuildRow, rebuildViews, WORKLOAD_COLUMNS } from "../rebuild.ts";

const MAX_ROWS = 200;

/** Builds the section. Null for a record without a backup's verdict. */
export function backupVerdictSection(record: RunRecord): Section | null {
  const body = record.steps.flatMap((step) =>
    backupVerdicts({ steps: [step] }).flatMap((verdict) =>
      verdictBody(verdict, restoreTimeFacts({ plan: record.plan, steps: [step] })),
    ),
  );
  return body.length === 0
    ? null
    : section("answers", say`Would this backup have saved you?`, body);
}

export function rebuildSection(record: RunRecord): Section | null {
  const body = rebuildViews(record).flatMap((view) => [
    rebuildTable(say`Levels`, LEVEL_COLUMNS, view.levels),
    view.stopped.length > 0 &&
      rebuildTable(say`Workloads that did not come back`, WORKLOAD_COLUMNS, view.stopped),
    facts(view.facts),
  ]);
  return body.length === 0
    ? null
    : section("rebuild", say`Can a cluster be rebuilt from this backup?`, body);
}

function rebuildTable(caption: Text, columns: readonly Text[], rows: readonly RebuildRow[]): Block {
  return table({
    caption,
    columns: columns.map((title) => ({ title })),
    rows: rows.map(({ name, verdict, result, evidence }) => [
      name,
      badge(verdict, result),
      evidence,
    ]),
  });
}

function verdictBody(verdict: BackupVerdict, times: readonly (readonly [Text, Text])[]): Blocks {
  return [
    table({
      caption: verdict.source,
      captionHidden: true,
      columns: [{ title: say`Question` }, { title: say`Answer` }, { title: say`Evidence` }],
      rows: verdict.answers.map(answerRow),
    }),
    facts([...times, ...verdictFacts(verdict)]),
    verdict.contents.length > 0 && unfold(say`What it holds`, ...contentsTable(verdict.contents)),
  ];
}

function answerRow(each: BackupAnswer): readonly Inline[] {
  return [
    QUESTION_TEXT[each.question],
    badge(ANSWER_VERDICT[each.answer], describeAnswer(each)),
    phrase(...evidenceSentences(each)),
  ];
}

function contentsTable(contents: readonly Content[]): Blocks {
  const others = (
    [
      ["earlier", say`Last rehearsal`],
      ["live", say`Live original`],
    ] as const
  ).filter(([field]) => contents.some((row) => row[field] !== null));
  const amount = (count: number | null, { unit }: Content): Inline =>
    count === null ? NO_VALUE : formatAmount(count, unit);
  const more = contents.length - MAX_ROWS;
  return [
    table({
      caption: say`What it holds`,
      captionHidden: true,
      columns: [
        { title: say`What` },
        { title: say`Backup`, numeric: true },
        ...others.map(([, title]) => ({ title, numeric: true })),
      ],
      rows: contents
        .slice(0, MAX_ROWS)
        .map((row) => [
          rowName(row),
          amount(row.count, row),
          ...others.map(([field]) => amount(row[field], row)),
        ]),
    }),
    more > 0 && paragraph(say`See ${"run.json"} for ${counted(more, "more count")}.`),
  ];
}
