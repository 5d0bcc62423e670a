// Many runs on one page: what is due, what was found and is open, what was never drilled, and how each playbook fared over time.

import { concat, known } from "../text/layout.ts";
import { listNames } from "../text/lists.ts";
import { counted, ENGLISH, type Language, oneOrMany, say, type Text } from "../text/say.ts";
import { cadenceText, formatInstant, NO_VALUE } from "./format.ts";
import { htmlPage } from "./html-page.ts";
import { type Cell, foldedPart, list, section, table, withNote } from "./html-parts.ts";
import { coveragePart, findingsSection } from "./index-coverage.ts";
import type { PlaybookHistory } from "./index-history.ts";
import type { IndexModel } from "./index-model.ts";
import { attemptLink, attemptSentence, dueCell, playbookSection, rowBadge } from "./index-playbook.ts";
import { type Markup, markup, sayMarkup } from "./markup.ts";

/** The index: one file, no script, relative links only. */
export function renderIndex(model: IndexModel, language: Language = ENGLISH): string {
  const { problems, leftBroken, asOf } = model;
  const histories = model.histories.toSorted((a, b) => urgency(a) - urgency(b));
  const body = markup`<header>
<div class="top"><span>${say`Firedrill index`}</span> <span>${say`as of ${asOf} UTC, from ${say`${counted(model.folders, "folder")} and ${counted(model.attempts, "attempt")} in the ledger`}`}</span></div>
<h1>${say`Drills`}</h1>
<p class="lead">${summary(histories)}</p>
<p class="source soft">${sayMarkup`Read from each run's ${markup`<code>run.json</code>`} and compared with its SHA256SUMS. To check signatures, run ${markup`<code>firedrill report verify</code>`}.`}</p>
${leftBroken.length > 0 && markup`<div class="alarm" role="note"><strong>${say`✗ Still broken`}</strong><p>${sayMarkup`The undo of these runs is incomplete: ${some(leftBroken)}. Run ${markup`<code>firedrill recover</code>`} to repair the cluster, unless it is already repaired.`}</p></div>\n`}${problems.length > 0 && markup`<div class="alarm" role="note"><strong>${say`✗ Some records are damaged or unreadable`}</strong>${list(cut(problems))}</div>\n`}</header>
<main id="main">
${histories.length > 0 && dueSection(histories)}${findingsSection(model.findings)}${histories.flatMap((history, index) => (history.rows.length > 1 ? playbookSection(history, sectionId(index)) : []))}${model.coverage !== null && histories.length > 0 && foldedPart(coveragePart(model.coverage))}</main>
`;
  return htmlPage(say`Firedrill: all drills`, body, language);
}

/** Names in a sentence: enough to start from. */
const MOST_NAMES = 20;

function some(names: readonly string[]): Text {
  const more = names.length - MOST_NAMES;
  const shown = listNames(names.slice(-MOST_NAMES));
  return more > 0 ? say`${shown} and ${more} older ones` : shown;
}

function cut(problems: readonly Text[]): readonly Text[] {
  const more = problems.length - MOST_NAMES;
  const shown = problems.slice(0, MOST_NAMES);
  return more > 0 ? [...shown, say`and ${more} more; index.json has them all`] : shown;
}

function sectionId(index: number): string {
  return `playbook-${index + 1}`;
}

function summary(histories: readonly PlaybookHistory[]): Text {
  const rows = histories.flatMap((history) => history.rows);
  const overdue = histories.filter((history) => history.overdue).length;
  const passed = rows.filter((row) => row.outcome === "passed").length;
  const tried = histories.filter((history) => history.rows.length > 0).length;
  const finding =
    rows.length === 0
      ? say`No drill has been tried yet.`
      : say`${counted(rows.length, "run")} of ${counted(tried, "playbook")}: ${passed} passed, ${rows.length - passed} did not.`;
  return overdue === 0 ? finding : concat`${finding} ${say`${counted(overdue, "playbook")} ${oneOrMany(overdue, "is", "are")} overdue.`}`;
}

/** What needs somebody comes first: still broken, then not passed, then overdue; the rest by name. */
function urgency({ last, overdue, rows }: PlaybookHistory): number {
  if (last?.entry?.record.leftBroken === true) return 0;
  if (rows.length > 0 && last?.outcome !== "passed") return 1;
  return overdue ? 2 : 3;
}

function dueSection(histories: readonly PlaybookHistory[]): Markup {
  return section("due", say`Playbooks`, [
    table({
      caption: say`Every playbook, those that need attention first`,
      captionHidden: true,
      columns: [
        { title: say`Playbook` },
        { title: say`Last run` },
        { title: say`What happened` },
        { title: say`Last pass` },
        { title: say`Due` },
      ],
      rows: histories.map((history, index): readonly Cell[] => [
        withNote(titleCell(history, index), history.playbook),
        history.last === null ? say`never run` : withNote(rowBadge(history.last), attemptLink(history.last)),
        history.last === null ? NO_VALUE : attemptSentence(history.last),
        history.lastPass === null ? say`never` : day(history.lastPass.startedAt),
        withNote(dueCell(history), history.cadence === null ? say`no schedule` : cadenceText(history.cadence)),
      ]),
    }),
  ]);
}

function titleCell({ rows, title }: PlaybookHistory, index: number): Cell {
  const name = known(title);
  return rows.length > 1 ? markup`<a href="#${sectionId(index)}">${name}</a>` : name;
}

function day(iso: string): Markup {
  return markup`<span class="keep">${formatInstant(iso).slice(0, 10)}</span>`;
}
