// The auditor's page: gaps first, then scenarios by quarter, each playbook's status, and the
// clauses.

import { cadenceText, NO_VALUE } from "../../../../../report/format.ts";
import { type Markup, markup, sayMarkup } from "../../../../../report/html/markup.ts";
import { htmlPage } from "../../../../../report/html/page.ts";
import {
  type Cell,
  list,
  outcomeBadge,
  paragraph,
  section,
  table,
  withNote,
} from "../../../../../report/html/parts.ts";
import { OUTCOME_TEXT } from "../../../../../report/terms.ts";
import { storedEnglish } from "../../../../../text/layout.ts";
import { abbreviateList, joinTexts, listNames } from "../../../../../text/lists.ts";
import { counted, ENGLISH, type Language, say, type Text } from "../../../../../text/say.ts";
import type { Period } from "../../../../../util/period.ts";
import { isWithin, quartersBetween } from "../../../../../util/period.ts";
import { findingsSection } from "../../history/coverage.ts";
import { quarterName } from "../../history/due.ts";
import { exercisesSection } from "../../history/exercises.ts";
import { problemsNote } from "../../history/page.ts";
import { attemptLink, dayLink, dueCell, outcomesText, rowBadge } from "../../history/playbook.ts";
import { EVIDENCE, type EvidenceId } from "./evidence.ts";
import type { Clause, Framework } from "./frameworks.ts";
import {
  type ClausesModel,
  type FoundEvidence,
  oldestFirst,
  SCENARIO_IDS,
  type Source,
} from "./model.ts";
import type { ClausePlaybookStatus } from "./status.ts";

/** As many as fit on A4; earlier quarters share the first column. */
const MAX_QUARTERS = 6;

export function renderClauses(model: ClausesModel, language: Language = ENGLISH): string {
  const title = say`Recovery testing by clause, ${model.period.name}`;
  const [headline = "", ...gaps] = clausesSummary(model);
  const since = model.recordsSince?.slice(0, 10);
  const disclaimer = say`This page points to evidence; you judge whether it is enough. Clauses are paraphrased, and only those about recovery testing are listed.`;
  const firstRecord = since !== undefined && say`The records in this folder begin on ${since}.`;
  const sections = [
    scenariosSection(model),
    model.statuses.length > 0 && playbooksSection(model),
    exercisesSection(model.exercises),
    findingsSection(model.findings),
    model.frameworks.map((each, index) => frameworkSection(each, index, model)),
  ];
  const body = markup`<header>
<div class="top"><span>Firedrill</span> <span>${say`as of ${model.asOf} UTC`}</span></div>
<h1>${title}</h1>
${paragraph(headline)}${list(gaps)}<p class="source soft">${disclaimer} ${firstRecord}</p>
${problemsNote(model.problems)}</header>
<main id="main">
${sections}</main>
`;
  return htmlPage(title, body, language);
}

/** The headline, then one line for each kind of gap. */
export function clausesSummary({
  results,
  withoutResult,
  clusters,
  evidence,
  neverExercised,
  statuses,
}: ClausesModel): readonly Text[] {
  const titles = (ids: readonly EvidenceId[]): readonly Text[] =>
    ids.map((id) => evidence[id].title);
  const earlier = SCENARIO_IDS.filter(
    (id) => evidence[id].sources.length === 0 && !neverExercised.includes(id),
  );
  return [
    results.length === 0
      ? say`No drill has a result in this period.`
      : say`${counted(results.length, "drill")} on ${abbreviateList(clusters)}: ${outcomesText(results)}.`,
    ...attemptsLine(say`Attempts without a result`, withoutResult),
    ...attemptsLine(
      say`Results whose folder is missing or unreadable`,
      results.filter(({ dir }) => dir === null),
    ),
    ...gap(say`Never exercised`, titles(neverExercised)),
    ...gap(say`Not exercised in this period`, titles(earlier)),
    ...gap(
      say`Only on disposable clusters`,
      titles(SCENARIO_IDS.filter((id) => isDisposableOnly(evidence[id].sources))),
    ),
    ...scheduleGaps(statuses),
  ];
}

function gap(what: Text, names: readonly Text[]): readonly Text[] {
  return names.length === 0 ? [] : [say`${what}: ${listNames(names)}`];
}

function attemptsLine(what: Text, attempts: readonly Source[]): readonly Text[] {
  return attempts.length === 0 ? [] : gap(what, [outcomesText(attempts)]);
}

function scheduleGaps(statuses: readonly ClausePlaybookStatus[]): readonly Text[] {
  const gapFor = (
    what: Text,
    matches: (status: ClausePlaybookStatus) => boolean,
  ): readonly Text[] => {
    const names = [...new Set(statuses.filter(matches).map(({ history }) => history.playbook))];
    return names.length === 0 ? [] : gap(what, [abbreviateList(names)]);
  };
  return [
    ...gapFor(
      say`Last result not a pass`,
      ({ history }) => history.lastResult !== history.lastPass,
    ),
    ...gapFor(say`Overdue`, ({ history }) => history.overdue && history.overdueDays !== null),
    ...gapFor(
      say`Overdue because it never passed`,
      ({ history }) => history.overdue && history.overdueDays === null,
    ),
    ...gapFor(say`Changed since the last result`, ({ changedSince }) => changedSince.length > 0),
  ];
}

function isDisposableOnly(sources: readonly Source[]): boolean {
  return sources.length > 0 && sources.every(({ disposable }) => disposable);
}

function disposableNote(sources: readonly Source[]): Markup | false {
  return (
    isDisposableOnly(sources) &&
    markup`<small class="inconclusive">${say`Only on disposable clusters`}</small>`
  );
}

function scenariosSection({ period, asOf, evidence }: ClausesModel): Markup {
  const all = quartersBetween(period.from, asOf);
  const quarters = all.slice(-MAX_QUARTERS);
  const columnIndex = ({ startedAt }: Source): number =>
    Math.max(0, quarters.indexOf(quarterName(startedAt)));
  const titles = quarters.map((quarter, index) =>
    index === 0 && all[0] !== quarter ? `${all[0]}–${quarter}` : quarter,
  );
  const row = ({ title, sources, attempts, lastBefore }: FoundEvidence): readonly Cell[] => {
    const failures = attempts.filter(({ outcome }) => outcome === "failed");
    const last = [...sources, ...failures].sort(oldestFirst).at(-1) ?? lastBefore;
    return [
      title,
      ...quarters.map((_, index) =>
        tally(
          sources.filter((source) => columnIndex(source) === index),
          attempts.filter((source) => columnIndex(source) === index),
        ),
      ),
      last?.outcome == null
        ? markup`<strong class="missed">${say`✗ never exercised`}</strong>`
        : withNote(outcomeBadge(last.outcome), dayLink(last)),
    ];
  };
  return section("scenarios", say`Scenarios by quarter`, [
    table({
      caption: say`A scenario counts as exercised only if a drill took effect and left a result. A run with several faults is counted under each fault's scenario.`,
      columns: [say`Scenario`, ...titles, say`Last result`].map((title) => ({ title })),
      rows: SCENARIO_IDS.map((id) => row(evidence[id])),
    }),
  ]);
}

function tally(sources: readonly Source[], attempts: readonly Source[]): Cell {
  const all = [...sources, ...attempts];
  if (all.length === 0) return "";
  const worst = ["failed", "error", "aborted", "inconclusive"].find((word) =>
    all.some(({ outcome }) => outcome === word),
  );
  const colour = worst ?? (attempts.length > 0 ? "inconclusive" : "passed");
  return markup`<span class="${colour}">${countOutcomes(sources, attempts)}</span>${setbackLinks(all)}${disposableNote(sources)}`;
}

/** Links every attempt that didn't pass, so that a later pass hides none. */
function setbackLinks(all: readonly Pick<Source, "dir" | "startedAt" | "outcome">[]): Markup {
  const setbacks = all.filter(({ outcome }) => outcome !== "passed").sort(oldestFirst);
  const notes = [...Map.groupBy(setbacks, ({ outcome }) => outcome ?? "unfinished")].map(
    ([outcome, own]) => {
      const word = outcome === "unfinished" ? say`unfinished` : OUTCOME_TEXT[outcome];
      const days = own.map((each) => markup` ${dayLink(each)}`);
      return markup`<small class="${outcome}">${word}${days}</small>`;
    },
  );
  return markup`${notes}`;
}

function lastResultCell(
  { lastResult, rows }: ClausePlaybookStatus["history"],
  period: Period,
): Cell {
  const last =
    lastResult === null
      ? say`no result yet`
      : withNote(rowBadge(lastResult), attemptLink(lastResult));
  const others = rows
    .filter(({ run, startedAt }) => run !== lastResult?.run && isWithin(period, startedAt))
    .map((row) => ({ ...row, dir: row.entry?.dir ?? null }));
  return markup`${last}${setbackLinks(others)}`;
}

function countOutcomes(sources: readonly Source[], attempts: readonly Source[]): Text {
  const all = outcomesText([...sources, ...attempts]);
  return attempts.length === 0 ? all : say`${all} (${attempts.length} without evidence)`;
}

function playbooksSection({ statuses, period }: ClausesModel): Markup {
  const urgency = ({ history, changedSince }: ClausePlaybookStatus): number => {
    if (history.overdue) return 0;
    return changedSince.length > 0 ? 1 : 2;
  };
  return section("playbooks", say`Playbooks`, [
    table({
      caption: say`There is one row per playbook and cluster. A change to a cluster appears here only after a later run has detected it.`,
      columns: [say`Playbook`, say`Last result`, say`Due`, say`Changed since the last result`].map(
        (title) => ({ title }),
      ),
      rows: statuses
        .toSorted((a, b) => urgency(a) - urgency(b))
        .map(({ cluster, history, changedSince }) => [
          withNote(
            storedEnglish(history.title),
            listNames(
              [history.playbook, cluster ?? "", history.subject].filter((part) => part !== ""),
            ),
          ),
          lastResultCell(history, period),
          withNote(
            dueCell(history),
            history.cadence === null ? say`no schedule` : cadenceText(history.cadence),
          ),
          changedSince.length === 0 ? NO_VALUE : joinTexts(changedSince, ";"),
        ]),
    }),
  ]);
}

function frameworkSection(
  { title, clauses }: Framework,
  index: number,
  model: ClausesModel,
): Markup {
  return section(`clauses-${index + 1}`, title, [
    table({
      caption: title,
      captionHidden: true,
      columns: [
        say`Clause`,
        say`On record in this period`,
        say`Gaps in the record`,
        say`Firedrill can't show`,
      ].map((each) => ({
        title: each,
      })),
      rows: clauses.map((clause) => clauseRow(clause, model)),
    }),
  ]);
}

function clauseRow(clause: Clause, { evidence, statuses }: ClausesModel): readonly Cell[] {
  const gaps = clause.evidence
    .map((id) => evidence[id])
    .filter(({ sources }) => sources.length === 0)
    .map(({ title, lastBefore }) =>
      withNote(
        title,
        lastBefore === null ? say`none on record` : sayMarkup`last on ${dayLink(lastBefore)}`,
      ),
    );
  const found = clause.evidence.flatMap((id) => evidenceCell(id, evidence[id]) ?? []);
  return [
    withNote(clause.id, clause.about),
    found.length === 0 ? markup`<span class="soft">${say`none on record`}</span>` : lines(found),
    lines(
      [...gaps, ...(clause.isPeriodic === true ? scheduleGaps(statuses) : [])].map(
        (each) => markup`<span class="inconclusive">${each}</span>`,
      ),
    ),
    clause.elsewhere,
  ];
}

function lines(items: readonly Cell[]): Cell {
  return items.length === 0 ? "" : markup`${items.map((item) => markup`<div>${item}</div>`)}`;
}

function evidenceCell(id: EvidenceId, { title, sources, attempts }: FoundEvidence): Markup | null {
  const last = sources.at(-1) ?? attempts.at(-1);
  if (last === undefined) return null;
  const stated = [...new Set(sources.toReversed().flatMap((source) => source.stated ?? []))].map(
    (text) => say`"${text}"`,
  );
  const count =
    "inReview" in EVIDENCE[id]
      ? say`${counted(sources.length, "review")}`
      : countOutcomes(sources, attempts);
  const detail = stated.length > 0 ? say`as stated: ${abbreviateList(stated)}` : count;
  return markup`${withNote(title, sayMarkup`${detail}; last on ${dayLink(last)}`)}${setbackLinks([...sources, ...attempts])}${disposableNote(sources)}`;
}
