// An exercise's first page, for a manager. It prints on one sheet, so it counts what doesn't fit.

import { type DrillStatus, STATUS_TEXT } from "../../../../core/records/drill-status.ts";
import { displayWidth, shorten } from "../../../../report/columns.ts";
import {
  type Block,
  type Blocks,
  paragraph,
  type ReportDocument,
  rich,
} from "../../../../report/document/model.ts";
import { documentText } from "../../../../report/document/text.ts";
import { tiles } from "../../../../report/document/tiles.ts";
import { markup } from "../../../../report/html/markup.ts";
import { describeOutcome } from "../../../../report/opening/opening.ts";
import { joinWith, sentence } from "../../../../text/layout.ts";
import { joinTexts, listNames } from "../../../../text/lists.ts";
import { counted, messageText, say, type Text } from "../../../../text/say.ts";
import { shellWords } from "../../../../util/shell-words.ts";
import type { FoldedExercise } from "../../core/records/exercise-record.ts";
import { unsignedNotice } from "../audit.ts";
import type { ShownExercise } from "../summary.ts";
import { isOpen, isSerious, listRisks, type Risk, riskTable } from "./risks.ts";
import { describeLimitOrigins, listCaveats, listUntested } from "./scope.ts";
import { describeProblem, listTested, type TestedDrill, wasTested } from "./tested.ts";
import { testedTable } from "./tested-table.ts";
import { listTiles } from "./tiles.ts";

/** The most rows of both tables and of the drills', those kept for risks, and the fewest. */
const ROWS = { all: 13, drills: 9, risks: 3, min: 4 };
/** The text that fits on a Letter sheet in a wide font, and the text that a row's padding is worth. */
const SHEET = { characters: 4100, perRow: 120 };
const MAX_WIDTH = { tally: 240, name: 70, untested: 300, item: 100, caveats: 260 };

export const FIRST_PAGE_STYLE = `
#top h1{font-size:1.55rem;margin:.2rem 0 .7rem}
#top .top>span:last-child{margin-left:0}
#tested,#risks{margin-top:1.4rem}
:is(#tested,#risks) h2{font-size:1.12rem}
:is(#tested,#risks) table{margin-bottom:.6rem}
:is(#tested,#risks) p{max-width:none;margin-bottom:.35rem;font-size:.92rem}
:is(#tested,#risks) tbody th{font-weight:400}
#tested :is(th,td){vertical-align:middle}
#tested td:nth-child(3){min-width:6.6rem}
#risks tbody th{width:46%}
#risks td:last-child{min-width:7.2rem}
.gauge{display:flex;align-items:center;gap:.7rem}
.gauge svg{flex:none}
@media (min-width:54rem){.gauge>div{min-width:12rem}}
.gauge .track{fill:var(--rule)}.gauge path{stroke:var(--ink)}
@media screen and (max-width:54rem){#risks tbody th{width:100%;font-weight:600}}
@media screen and (max-width:44rem){
#tested :is(table,tbody){display:block}
#tested thead{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
#tested tbody tr{display:grid;grid-template-columns:minmax(0,1fr) auto;gap:.25rem .8rem;padding:.55rem 0;border-bottom:1px solid var(--rule)}
#tested tbody :is(th,td){border:0;padding:0;grid-column:1/-1}
#tested tbody th{grid-column:1;font-weight:600}
#tested tbody td:last-child{grid-area:1/2}
#tested td:nth-child(3)::before{content:attr(data-label);color:var(--soft);margin-right:.5rem}
#tested td:nth-child(3) small{display:inline}
.gauge svg:empty{display:none}
}
@media print{#tested,#risks{margin-top:.8rem}#top h1{font-size:1.4rem}#top .sentence{font-size:1.15rem}.gauge svg{zoom:.7}.gauge>div{min-width:14rem}}
`;

type Page = Pick<ReportDocument, "opening" | "sections">;

export function layOutFirstPage(shown: ShownExercise): Page {
  const tested = listTested(shown);
  const risks = listRisks(shown);
  const layOut = (rows: number): Page => layOutRows(shown.record, tested, risks, rows);
  const fits = (rows: number): boolean => {
    const options = { width: Number.POSITIVE_INFINITY, color: false, language: shown.language };
    const words = documentText(layOut(rows), options).replace(/\s+/g, " ");
    return displayWidth(words) + rows * SHEET.perRow <= SHEET.characters;
  };
  let rows = Math.min(ROWS.all, tested.length + risks.filter(isOpen).length);
  while (rows > ROWS.min && !fits(rows)) rows--;
  return layOut(rows);
}

function layOutRows(
  record: FoldedExercise,
  tested: readonly TestedDrill[],
  risks: readonly Risk[],
  rows: number,
): Page {
  const open = risks.filter(isOpen);
  const reserved = Math.min(open.length, ROWS.risks, Math.floor(rows / 2));
  const drillRows = Math.min(ROWS.drills, rows - reserved);
  const riskRows = rows - Math.min(drillRows, tested.length);
  const unsigned = unsignedNotice(record);
  return {
    opening: [
      drawBanner(record, tested, open),
      askForAction(record),
      tiles(listTiles(record, tested, open)),
      unsigned !== null && paragraph(unsigned),
    ],
    sections: [
      {
        id: "tested",
        title: say`What was tested`,
        isAlwaysShown: true,
        body: testedBlocks(record, tested, drillRows),
      },
      {
        id: "risks",
        title: say`Risks and actions`,
        isAlwaysShown: true,
        body: riskBlocks(open, risks.length - open.length, riskRows),
      },
    ],
  };
}

function drawBanner(
  record: FoldedExercise,
  tested: readonly TestedDrill[],
  open: readonly Risk[],
): Block {
  const { outcome, leftBroken, verdict, drills, leftOut } = record;
  const ending = describeOutcome(record);
  const isIncomplete = leftOut.length > 0 || !drills.every(wasTested);
  return {
    type: "banner",
    ...ending,
    ...(outcome === "passed" && !leftBroken && isIncomplete && { word: say`passed, incomplete` }),
    line: say`${ending.word}: ${verdict}`,
    lead: shorten(verdict, MAX_WIDTH.tally),
    sentence: explainResult(record, tested, open),
  };
}

/** Follows the count of drills, which already says why an exercise didn't finish. */
function explainResult(
  { outcome, state }: FoldedExercise,
  [worst]: readonly TestedDrill[],
  open: readonly Risk[],
): Text {
  if (state !== "finished") return "";
  if (worst === undefined) return say`Nothing was tested.`;
  const serious = open.filter(isSerious).length;
  if (outcome === "passed")
    return serious === 0
      ? say`No limit was missed.`
      : say`No limit was missed, but ${counted(serious, "serious risk is", "serious risks are")} still open.`;
  const problem = worst.drill.status === "passed" ? null : describeProblem(worst);
  return problem === null ? "" : say`${shorten(worst.name, MAX_WIDTH.name)}: ${problem}`;
}

/** What can't wait for a review. */
function askForAction({ leftBroken, state, target }: FoldedExercise): Block | false {
  const next = (text: Text, ...lines: readonly string[]): Block => ({
    type: "action",
    text: say`Next: ${text}`,
    lines,
  });
  if (leftBroken)
    return next(
      say`Repair the cluster now:`,
      shellWords(["firedrill", "recover", "--target", `${target.type}:${target.name}`, "--sweep"]),
    );
  return state !== "finished" && next(say`To continue the exercise, run its plan again.`);
}

function testedBlocks(
  record: FoldedExercise,
  tested: readonly TestedDrill[],
  rows: number,
): Blocks {
  const rest = tested.slice(rows).map(({ drill }) => drill.status);
  const untested = listUntested(record, tested).map((each) => shorten(each, MAX_WIDTH.item));
  const caveats = listCaveats(tested);
  const origins = describeLimitOrigins(record);
  return [
    tested.length > 0 && testedTable(tested.slice(0, rows)),
    rest.length > 0 &&
      paragraph(say`${counted(rest.length, "more drill")} in the details: ${countStatuses(rest)}.`),
    untested.length > 0 && remark(say`Not tested`, sentence(abbreviate(untested))),
    caveats.length > 0 && paragraph(shorten(joinWith(caveats, " "), MAX_WIDTH.caveats)),
    origins !== null && remark(say`Limits`, origins),
  ];
}

function countStatuses(statuses: readonly DrillStatus[]): Text {
  return listNames(
    [...Map.groupBy(statuses, (status) => status)].map(
      ([status, same]) => say`${same.length} ${STATUS_TEXT[status]}{@runs}`,
    ),
  );
}

/** As many whole items as fit, and a count of the others. */
function abbreviate(items: readonly Text[]): Text {
  const fits = (count: number): boolean =>
    displayWidth(messageText(joinTexts(items.slice(0, count), ";"))) <= MAX_WIDTH.untested;
  let count = 1;
  while (count < items.length && fits(count + 1)) count++;
  const more = items.length - count;
  return joinTexts(
    [...items.slice(0, count), ...(more === 0 ? [] : [say`${more} more in the details`])],
    ";",
  );
}

function remark(name: Text, text: Text): Block {
  return paragraph(rich(markup`<b>${say`${name}: ${""}`}</b>${text}`, say`${name}: ${text}`));
}

function riskBlocks(open: readonly Risk[], closed: number, rows: number): Blocks {
  const more = open.length - rows;
  return [
    open.length === 0 ? paragraph(say`No risk is open.`) : riskTable(open.slice(0, rows)),
    more > 0 && paragraph(say`The details list ${counted(more, "more open risk")}.`),
    closed > 0 &&
      paragraph(say`The review closed ${counted(closed, "risk")} as fixed or accepted.`),
  ];
}
