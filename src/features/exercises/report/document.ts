// An exercise as a document. The first screen is for managers, the rest for participants and
// auditors.

import { displayName } from "../../../core/playbook-names.ts";
import type { NextStep } from "../../../core/records/finding.ts";
import type { RunRecord } from "../../../core/records/record.ts";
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
import { openRuns, statusBadge, type TabledRun } from "../../../report/opening/many-runs.ts";
import { layOutOpening, type Opening } from "../../../report/opening/opening.ts";
import { runSpan } from "../../../report/run/phases.ts";
import { drawnRows } from "../../../report/svg/rows.ts";
import { timeline } from "../../../report/svg/timeline.ts";
import { SEVERITY_TEXT } from "../../../report/terms.ts";
import { concat, joinDetails, joinWith, reword, sentence } from "../../../text/layout.ts";
import { joinTexts } from "../../../text/lists.ts";
import { counted, messageText, say, type Text } from "../../../text/say.ts";
import { splitLead } from "../../../text/sentences.ts";
import { shellWords } from "../../../util/shell-words.ts";
import { DIFF_COLUMNS, diffRows, diffTitle } from "../../runbooks/report/stage-rows.ts";
import type { DrillRecord, FoldedExercise } from "../core/records/exercise-record.ts";
import {
  CHECK_COLUMNS,
  CONTROL_COLUMNS,
  checkRows,
  checkSentence,
  controlRows,
  LIMIT_COLUMNS,
  limitOrigin,
  limitRemarks,
  limitSubject,
  signingSentence,
  uncheckedRules,
  unsignedNotice,
} from "./audit.ts";
import { explainProbes } from "./probe-words.ts";
import {
  adoptCommand,
  briefFacts,
  clockTime,
  drillRemarks,
  drillSentence,
  ENTRY_TEXT,
  exerciseActions,
  exerciseByline,
  exerciseEnvironment,
  type Figure,
  keyFigures,
  runbookDiffs,
  type ShownExercise,
} from "./summary.ts";

const STYLE = `
#drills figure small{display:block}
#limits table{table-layout:fixed}
#limits thead th:first-child{width:34%}
#limits caption{color:inherit;font-weight:600}
#limits tbody th{font-weight:400}
#check tbody th{white-space:nowrap}
#next td:last-child{white-space:nowrap}
#next td:nth-child(3){min-width:7rem}
`;

export function exerciseHtml(shown: ShownExercise): string {
  return documentHtml(exerciseDocument(shown), shown.language);
}

export function exerciseMarkdown(shown: ShownExercise, maxBytes?: number): string {
  return documentMarkdown(exerciseDocument(shown), shown.language, maxBytes);
}

export function exerciseDocument(shown: ShownExercise): ReportDocument {
  const { record, review, runs, language } = shown;
  const { id, target, brief, drills, leftOut } = record;
  const unsigned = unsignedNotice(record);
  const stated = briefFacts(brief, drills);
  const folded = [
    section("drills", say`Drills`, drillBlocks(shown)),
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
    section("left-out", say`Can't run on this cluster`, [
      list(leftOut.map(({ title, reasons }) => say`${title}: ${joinTexts(reasons, ";")}`)),
    ]),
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
    section("evidence", say`Evidence`, evidenceBlocks(record)),
  ];
  return {
    title: record.title,
    labels: [
      say`Firedrill exercise`,
      environmentTag(exerciseEnvironment(target), target.environment !== "disposable"),
      `${target.type}:${target.name}`,
      code(id),
    ],
    opening: layOutOpening(openExercise(shown), language),
    byline: joinDetails([
      exerciseByline(record),
      review !== null && say`reviewed by ${review.reviewer} on ${review.reviewedAt.slice(0, 10)}`,
    ]),
    sections: [
      section("promises", say`Did we keep our promises?`, [
        paragraph(record.verdict),
        unsigned !== null && paragraph(unsigned),
        wideFacts(keyFigures(record).map(figureFact)),
      ]),
      section("next", say`What to do next`, actionBlocks(shown)),
      ...folded.filter(({ body }) => body.some(Boolean)).map((each) => ({ ...each, summary: "" })),
    ],
    style: STYLE,
  };
}

function openExercise(shown: ShownExercise): Opening {
  const { record, runs } = shown;
  const { drills, leftOut, check, state, verdict } = record;
  const opening = openRuns(record, verdict, [
    ...drills.map(({ playbook, status, run }, index) => {
      const ran = runs.get(run ?? "") ?? null;
      const planned = { name: playbook, file: shown.playbookFiles?.[index] ?? "" };
      return { name: displayName(ran?.run.playbook ?? planned), status, record: ran };
    }),
    ...leftOut.map(
      ({ playbook, displayName: name = playbook }): TabledRun => ({
        name,
        status: "not run",
        record: null,
        why: say`Can't run on this cluster`,
      }),
    ),
  ]);
  const unsigned = unsignedNotice(record);
  return {
    ...opening,
    ...(state !== "finished" && { sentence: verdict }),
    notes: [
      ...(unsigned === null ? [] : [unsigned]),
      ...(check === undefined ? [] : [checkSentence(check)]),
      ...opening.notes,
      ...limitRemarks(drills).map(sentence),
    ],
    next: findNextStep(shown) ?? opening.next,
  };
}

function findNextStep({ record, review }: ShownExercise): NextStep<Text> | null {
  const { leftBroken, state, target, proposals, outcome } = record;
  if (leftBroken)
    return {
      text: say`Repair the cluster now:`,
      commands: [
        shellWords([
          "firedrill",
          "recover",
          "--target",
          `${target.type}:${target.name}`,
          "--sweep",
        ]),
      ],
    };
  if (state !== "finished")
    return { text: say`To continue the exercise, run its plan again.`, commands: [] };
  const [first] = proposals;
  const isComplete = record.leftOut.length === 0 && record.drills.every(({ run }) => run !== null);
  if (outcome !== "passed" || !isComplete || first === undefined || review !== null) return null;
  const worst = reword(first.title, (words) => splitLead(words)[0]);
  return {
    text: say`Assign the report's ${counted(proposals.length, "proposed finding")}, beginning with this one. ${worst}`,
    commands: [],
  };
}

function figureFact({ name, value, verdict, about, before }: Figure): readonly [Text, Inline] {
  const judged = verdict === null ? value : phrase(value, verdictBadge(verdict));
  return [name, withNote(judged, joinDetails([about ?? false, before ?? false]))];
}

function actionBlocks(shown: ShownExercise): Blocks {
  const rows = exerciseActions(shown).map(({ id, severity, title, owner, status }) => [
    withNote(id, SEVERITY_TEXT[severity]),
    title,
    owner ?? NO_VALUE,
    status,
  ]);
  if (rows.length === 0) return [paragraph(say`The drills suggest no findings.`)];
  return [
    plainTable(
      say`What to do next`,
      [say`Finding`, say`Description`, say`Owner`, say`Status`],
      rows,
    ),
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
    const { run, title, status, attempts } = drill;

    const [result, record] = [drillSentence(drill, shown), shown.runs.get(run ?? "")];
    return [
      heading(
        withNote(
          phrase(
            `${drill.drill}.`,
            run === null ? title : linkRun(run, title),
            statusBadge(status),
          ),
          run?.slice(-6) ?? "",
        ),
      ),
      result !== null && paragraph(result),
      list([
        ...drillRemarks(drill),
        ...attempts.map((id) => linkRun(id, say`Interrupted attempt ${id.slice(-6)}, not counted`)),
      ]),
      record !== undefined && figure(markup`${picture(drill, record)}`),
    ];
  });
  const legend = [
    say`Drills break things on purpose, so one that passed can show red. It passes if everything recovers within its limits.`,
    say`In the charts, a thin band shows successful requests, a solid block shows an outage, and hatching shows time that was not sampled. The "Clients" row combines all client probes, so its outage can be longer than the recovery time used for the verdict.`,
  ];
  return [figure(markup`<p class="when">${joinWith(legend, " ")}</p>\n`), ...drills];
}

/** Charts the clients' view, plus the probe with the longest outage if that is a different one. */
function picture({ drill, title }: DrillRecord<Text>, record: RunRecord): Markup | false {
  const [first, ...others] = drawnRows(record);
  if (first === undefined) return false;
  const longestMs = ({ gaps }: typeof first): number => gaps[0]?.durationMs ?? 0;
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
  const labels = drawn.map(({ label }) => messageText(label));
  const terms = explainProbes(record, record.verdict, labels);
  return markup`<figure>${chart}${terms.map((term) => markup`<small>${term}</small>`)}</figure>`;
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
  const { id, target, plannedBy, plannedAt, planDigest, journalHead, signedBy } = record;
  return [
    paragraph(
      say`This page is generated from ${"exercise.jsonl"}, which holds the digest of each run's journal. To verify the exercise and its runs: ${`firedrill report verify ${id}`}`,
    ),
    wideFacts([
      [
        say`Versions`,
        Object.entries(target.versions)
          .map((version) => version.join(" "))
          .join(", "),
      ],
      [say`Planned`, `${formatInstant(plannedAt)} · ${plannedBy}`],
      [say`Signature`, signingSentence(signedBy)],
      [say`Plan digest`, code(planDigest)],
      [say`Cluster fingerprint`, code(target.fingerprint)],
      [say`Journal digest`, code(journalHead)],
    ]),
  ];
}
