// Many runs on one page: what is due, what was found and is open, what was never drilled, and how each playbook fared over time.
import { en } from "../text/en.ts";
import type { Messages } from "../text/messages.ts";
import { messageText, type Text } from "../text/say.ts";
import { wordOf } from "../text/word-of.ts";
import { cadenceText, formatInstant, NO_VALUE } from "./format.ts";
import { htmlPage } from "./html-page.ts";
import { type Cell, foldedPart, list, section, table, withNote } from "./html-parts.ts";
import { coveragePart, findingsSection } from "./index-coverage.ts";
import type { PlaybookHistory } from "./index-history.ts";
import type { IndexModel } from "./index-model.ts";
import { attemptLink, attemptSentence, dueCell, playbookSection, rowBadge } from "./index-playbook.ts";
import { fill, type Markup, markup } from "./markup.ts";

/** The index: one file, no script, relative links only. */
export function renderIndex(model: IndexModel, text: Messages = en): string {
  const say = text.index;
  const { problems, leftBroken, asOf } = model;
  const histories = model.histories.toSorted((a, b) => urgency(a) - urgency(b));
  const body = markup`<header>
<div class="top"><span>${say.name}</span><span>${say.asOf(asOf, say.from(model.folders, model.attempts))}</span></div>
<h1>${say.title}</h1>
<p class="lead">${summary(histories, text)}</p>
<p class="source soft">${fill(say.readFrom, markup`<code>run.json</code>`, markup`<code>firedrill report verify</code>`)}</p>
${leftBroken.length > 0 && markup`<div class="alarm" role="note"><strong>${say.leftBroken}</strong><p>${fill(say.leftBrokenHow, some(leftBroken, text), markup`<code>firedrill recover</code>`)}</p></div>\n`}${problems.length > 0 && markup`<div class="alarm" role="note"><strong>${say.problems}</strong>${list(cut(problems, text))}</div>\n`}</header>
<main id="main">
${histories.length > 0 && dueSection(histories, text)}${findingsSection(model.findings, text)}${histories.flatMap((history, index) => (history.rows.length > 1 ? playbookSection(history, sectionId(index), text) : []))}${model.coverage !== null && histories.length > 0 && foldedPart(coveragePart(model.coverage, text))}</main>
`;
  return htmlPage(say.windowTitle, body, text);
}

/** Names in a sentence: enough to start from. */
const MOST_NAMES = 20;

function some(names: readonly string[], { fold, index: say }: Messages): string {
  const more = names.length - MOST_NAMES;
  const shown = names.slice(-MOST_NAMES).join(fold.comma);
  return more > 0 ? say.older(shown, more) : shown;
}

function cut(problems: readonly Text[], text: Messages): readonly string[] {
  const more = problems.length - MOST_NAMES;
  const shown = problems.slice(0, MOST_NAMES).map((problem) => messageText(problem, text));
  return more > 0 ? [...shown, text.index.moreProblems(more)] : shown;
}

function sectionId(index: number): string {
  return `playbook-${index + 1}`;
}

function summary(histories: readonly PlaybookHistory[], { index: say }: Messages): string {
  const rows = histories.flatMap((history) => history.rows);
  const overdue = histories.filter((history) => history.overdue).length;
  const passed = rows.filter((row) => row.outcome === "passed").length;
  const tried = histories.filter((history) => history.rows.length > 0).length;
  const finding = rows.length === 0 ? say.none : say.summary(rows.length, tried, passed, rows.length - passed);
  return overdue === 0 ? finding : `${finding} ${say.late(overdue)}`;
}

/** What needs somebody comes first: still broken, then not passed, then overdue; the rest by name. */
function urgency({ last, overdue, rows }: PlaybookHistory): number {
  if (last?.entry?.record.leftBroken === true) return 0;
  if (rows.length > 0 && last?.outcome !== "passed") return 1;
  return overdue ? 2 : 3;
}

function dueSection(histories: readonly PlaybookHistory[], text: Messages): Markup {
  const say = text.index.due;
  return section("due", say.title, [
    table({
      caption: say.caption,
      captionHidden: true,
      columns: [{ title: say.playbook }, { title: say.lastAttempt }, { title: say.result }, { title: say.lastPass }, { title: say.due }],
      rows: histories.map((history, index): readonly Cell[] => [
        withNote(titleCell(history, index, text), history.playbook),
        history.last === null ? say.neverRun : withNote(rowBadge(history.last, text), attemptLink(history.last)),
        history.last === null ? NO_VALUE : attemptSentence(history.last, text),
        history.lastPass === null ? say.never : day(history.lastPass.startedAt),
        withNote(dueCell(history, text), history.cadence === null ? say.noCadence : cadenceText(history.cadence, text)),
      ]),
    }),
  ]);
}

function titleCell({ rows, title }: PlaybookHistory, index: number, { shipped }: Messages): Cell {
  const name = wordOf(shipped, title);
  return rows.length > 1 ? markup`<a href="#${sectionId(index)}">${name}</a>` : name;
}

function day(iso: string): Markup {
  return markup`<span class="keep">${formatInstant(iso).slice(0, 10)}</span>`;
}
