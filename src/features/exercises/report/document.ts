// An exercise as a document. The first page is for managers, the rest for participants and
// auditors.

import { displayName } from "../../../core/playbook-names.ts";
import { listNotChecked } from "../../../core/records/not-checked.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { shorten } from "../../../report/columns.ts";
import { documentHtml, environmentTag } from "../../../report/document/html.ts";
import { documentMarkdown } from "../../../report/document/markdown.ts";
import {
  type Block,
  type Blocks,
  code,
  figure,
  heading,
  type Inline,
  link,
  list,
  paragraph,
  phrase,
  plainTable,
  type ReportDocument,
  section,
  table,
  unfold,
  verdictBadge,
  wideFacts,
  withNote,
} from "../../../report/document/model.ts";
import { formatInstant, NO_VALUE } from "../../../report/format.ts";
import { type Markup, markup } from "../../../report/html/markup.ts";
import { statusBadge } from "../../../report/opening/many-runs.ts";
import { openWithFindings } from "../../../report/opening/one-run.ts";
import { runSpan } from "../../../report/run/phases.ts";
import { legend } from "../../../report/svg/legend.ts";
import { drawnRows } from "../../../report/svg/rows.ts";
import { timeline } from "../../../report/svg/timeline.ts";
import { SEVERITY_TEXT } from "../../../report/terms.ts";
import { concat, joinDetails, joinWith } from "../../../text/layout.ts";
import { joinTexts, listNames } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { DIFF_COLUMNS, diffRows, diffTitle } from "../../runbooks/report/stage-rows.ts";
import type { DrillRecord, FoldedExercise } from "../core/records/exercise-record.ts";
import type { Review } from "../core/records/review.ts";
import {
  CHECK_COLUMNS,
  CONTROL_COLUMNS,
  checkRows,
  checkSentence,
  controlRows,
  LIMIT_COLUMNS,
  limitOrigin,
  limitSubject,
  signingSentence,
  uncheckedRules,
} from "./audit.ts";
import { FIRST_PAGE_STYLE, layOutFirstPage } from "./first-page/page.ts";
import { describeStatus, listRisks } from "./first-page/risks.ts";
import { listUntested } from "./first-page/scope.ts";
import { listTested } from "./first-page/tested.ts";
import {
  adoptCommand,
  briefFacts,
  clockTime,
  drillRemarks,
  drillSentence,
  ENTRY_TEXT,
  exerciseEnvironment,
  runbookDiffs,
  type ShownExercise,
} from "./summary.ts";

const MAX_TITLE_WIDTH = 120;
const MAX_NAME_WIDTH = 40;

const STYLE = `
#limits table{table-layout:fixed}
#limits thead th:first-child{width:34%}
#limits caption{color:inherit;font-weight:600}
#limits tbody th{font-weight:400}
#check tbody th{white-space:nowrap}
#all-risks td:last-child{white-space:nowrap}
`;

export function exerciseHtml(shown: ShownExercise): string {
  return documentHtml(exerciseDocument(shown), shown.language);
}

export function exerciseMarkdown(shown: ShownExercise, maxBytes?: number): string {
  return documentMarkdown(exerciseDocument(shown), shown.language, maxBytes);
}

export function exerciseDocument(shown: ShownExercise): ReportDocument {
  const { record, review, runs } = shown;
  const { target, brief, drills, leftOut } = record;
  const stated = briefFacts(brief, drills);
  const folded = [
    section("drills", say`Each drill's report and timeline`, drillBlocks(shown)),
    section("all-risks", say`All risks, and how to assign them`, riskBlocks(shown)),
    section("check", say`Readiness check`, checkBlocks(record)),
    section("limits", say`All limits`, drills.map(limitsTable)),
    section(
      "runbooks",
      say`Runbooks, compared with the last exercise`,
      runbookDiffs(record).map((diff) =>
        table({
          caption: diffTitle(diff),
          columns: DIFF_COLUMNS.map((title) => ({ title })),
          rows: diffRows(diff),
        }),
      ),
    ),
    section("left-out", say`Not tested`, [
      list(listUntested(record, listTested(shown))),
      leftOut.length > 0 &&
        wideFacts(
          leftOut.map(({ playbook, displayName: name = playbook, reasons }) => [
            name,
            joinTexts(reasons, ";"),
          ]),
        ),
    ]),
    section("people", say`Who planned, approved and ran it`, [peopleFacts(shown)]),
    section("record", say`Scenario and participants, as stated by the team`, [
      stated.length > 0 && wideFacts(stated),
    ]),
    section("controls", say`Evidence relevant to`, [
      plainTable(say`Evidence relevant to`, CONTROL_COLUMNS, controlRows(record, runs)),
    ]),
    section("timeline", say`Timeline (UTC)`, [
      wideFacts(
        record.timeline.map(({ at, kind, text, by }) => [
          clockTime(at, record),
          joinDetails([ENTRY_TEXT[kind] ?? false, text, by ?? false]),
        ]),
      ),
    ]),
    section("evidence", say`How to verify this report`, evidenceBlocks(record)),
  ];
  const { opening, sections } = layOutFirstPage(shown);
  return {
    title: shorten(record.title, MAX_TITLE_WIDTH),
    labels: [
      say`Disaster-recovery exercise`,
      environmentTag(exerciseEnvironment(target), target.environment !== "disposable"),
      joinDetails([
        target.name !== target.environment &&
          say`cluster ${shorten(target.name, MAX_NAME_WIDTH)}{@label}`,
        record.startedAt.slice(0, 10),
        review !== null && describeReview(review),
      ]),
    ],
    opening,
    sections: [
      ...sections,
      ...folded.filter(({ body }) => body.some(Boolean)).map((each) => ({ ...each, summary: "" })),
    ],
    appendix: say`Details for engineers and auditors`,
    style: FIRST_PAGE_STYLE + STYLE,
  };
}

function describeReview({ reviewer, reviewedAt, decision }: Review): Text {
  const [name, day] = [shorten(reviewer, MAX_NAME_WIDTH), reviewedAt.slice(0, 10)];
  return decision === "rejected"
    ? say`rejected by ${name} on ${day}`
    : say`reviewed by ${name} on ${day}`;
}

function peopleFacts({ record, review }: ShownExercise): Block {
  const { plannedBy, plannedAt, approvers, operators, startedAt, endedAt } = record;
  const took = formatDuration(Math.max(0, Date.parse(endedAt) - Date.parse(startedAt)));
  return wideFacts([
    [say`Planned`, joinDetails([plannedBy, formatInstant(plannedAt)])],
    [say`Approved`, approvers.length === 0 ? say`no approval on record` : listNames(approvers)],
    [
      say`Run{@exercise}`,
      joinDetails([listNames(operators), formatInstant(startedAt), say`took ${took}`]),
    ],
    ...(review === null
      ? []
      : [
          [
            say`Reviewed`,
            joinDetails([review.reviewer, formatInstant(review.reviewedAt)]),
          ] as const,
        ]),
  ]);
}

function riskBlocks(shown: ShownExercise): Blocks {
  const rows = listRisks(shown).map((risk) => [
    risk.id,
    withNote(risk.title, risk.action ?? ""),
    SEVERITY_TEXT[risk.severity],
    risk.owner ?? NO_VALUE,
    describeStatus(risk),
  ]);
  const columns = [say`ID`, say`Risk`, say`Severity`, say`Owner`, say`Status`];
  return [
    plainTable(say`All risks, and how to assign them`, columns, rows),
    rows.length > 0 &&
      shown.review === null &&
      paragraph(
        say`To accept a proposed finding, run ${adoptCommand(shown.record)}. This page can't be changed, so each finding's owner and due date are saved in ${"report.reviewed.html"} in the same folder.`,
      ),
  ];
}

function drillBlocks(shown: ShownExercise): Blocks {
  const { lang } = shown.language;
  const page = lang === "en" ? "report.html" : `report.${lang}.html`;
  const linkRun = (id: string, text: Text): Inline =>
    link(`../${encodeURIComponent(id)}/${page}`, text);
  const drills = shown.record.drills.flatMap((drill) => {
    const { run, title, status, attempts, playbook } = drill;
    const [result, record] = [drillSentence(drill, shown), shown.runs.get(run ?? "")];
    const planned = { name: playbook, file: shown.playbookFiles?.[drill.drill - 1] ?? "" };
    return [
      heading(
        withNote(
          phrase(
            `${drill.drill}.`,
            run === null ? title : linkRun(run, title),
            statusBadge(status),
          ),
          joinDetails([displayName(record?.run.playbook ?? planned), run?.slice(-6)]),
        ),
      ),
      result !== null && paragraph(result),
      list([
        ...drillRemarks(drill),
        ...attempts.map((id) => linkRun(id, say`Interrupted attempt ${id.slice(-6)}, not counted`)),
      ]),
      ...(record === undefined
        ? []
        : [...findingBlocks(record), figure(markup`${picture(drill, record)}`)]),
    ];
  });
  const note = say`Drills break things on purpose, so one that passed can show red. It passes if everything recovers within its limits.`;
  return [figure(markup`<p class="when">${note}</p>\n`), ...drills];
}

/** A run's figures with their error bounds, and the caveats that its headline leaves out. */
function findingBlocks(record: RunRecord): Blocks {
  const { findings, notChecked = [] } = record;
  const { columns, rows } = openWithFindings(record, findings, "");
  const caveats = findings.filter(
    ({ kind, what }) => kind === "caveat" && !record.headline.includes(what),
  );
  return [
    plainTable(say`Result`, columns, rows),
    list([...caveats.map(({ what }) => what), ...listNotChecked(notChecked)]),
  ];
}

/** Charts the clients' view, plus the probe with the longest outage if that is a different one. */
function picture({ drill, title }: DrillRecord<Text>, record: RunRecord): Markup | false {
  const [first, ...others] = drawnRows(record);
  if (first === undefined) return false;
  const longestMs = ({ notes = [] }: typeof first): number =>
    Math.max(0, ...notes.map(({ fromMs, toMs }) => toMs - fromMs));
  const worse = others
    .filter((row) => longestMs(row) > longestMs(first))
    .toSorted((a, b) => longestMs(b) - longestMs(a));
  const drawn = [first, ...worse.slice(0, 1)];
  const description = joinWith(
    drawn.map(({ words }) => words),
    " ",
  );
  const chart = timeline({
    record,
    span: runSpan(record),
    originMs: 0,
    id: `drill-${drill}`,
    title,
    description,
    marks: [],
    leaders: [],
    rows: drawn,
  });
  return markup`<figure>${chart}${legend(record, drawn)}</figure>`;
}

function checkBlocks({ check }: FoldedExercise): Blocks {
  if (check === undefined) return [];
  const unchecked = list(uncheckedRules(check));
  return [
    paragraph(joinDetails([formatInstant(check.checkedAt), checkSentence(check)])),
    plainTable(say`Readiness check`, CHECK_COLUMNS, checkRows(check)),
    unchecked !== false && unfold(say`Not checked`, unchecked),
  ];
}

function limitsTable({ drill, title, limits = [] }: DrillRecord<Text>): Block | false {
  const rows = limits.map((each) => [
    withNote(each.id, limitSubject(each)),
    each.limit,
    each.result?.measured ?? NO_VALUE,
    each.result === null ? say`not measured` : verdictBadge(each.result.verdict),
    limitOrigin(each),
  ]);
  const columns = LIMIT_COLUMNS.map((each) => ({ title: each }));
  return rows.length > 0 && table({ caption: concat`${drill}. ${title}`, columns, rows });
}

function evidenceBlocks(record: FoldedExercise): Blocks {
  const { id, target, previous, planDigest, journalHead, signedBy } = record;
  return [
    paragraph(
      say`This page is generated from ${"exercise.jsonl"}, which holds the digest of each run's journal. To verify the exercise and its runs: ${`firedrill report verify ${id}`}`,
    ),
    wideFacts([
      [say`Exercise`, code(id)],
      [say`Target`, `${target.type}:${target.name}`],
      ...(previous === null ? [] : [[say`Last time`, code(previous.id)] as const]),
      [
        say`Versions`,
        Object.entries(target.versions)
          .map((version) => version.join(" "))
          .join(", "),
      ],
      [say`Signature`, signingSentence(signedBy)],
      [say`Plan digest`, code(planDigest)],
      [say`Cluster fingerprint`, code(target.fingerprint)],
      [say`Journal digest`, code(journalHead)],
    ]),
  ];
}
