// Index sections for open findings and drill coverage.

import { NO_VALUE } from "../../../../report/format.ts";
import { type Markup, markup, sayMarkup } from "../../../../report/html/markup.ts";
import {
  type Cell,
  list,
  type Part,
  paragraph,
  section,
  table,
  withNote,
} from "../../../../report/html/parts.ts";
import { storedEnglish } from "../../../../text/layout.ts";
import { listNames } from "../../../../text/lists.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import type { Coverage, CoverageRow } from "../controls/coverage.ts";
import type { OpenFinding } from "./findings.ts";
import { relativeLink } from "./playbook.ts";

const OBJECTIVES_TEXT = {
  title: (seen: number, all: number) => say`Objectives: ${seen} of ${all} kinds measured`,
  never: say`✗ never measured`,
  done: say`✓ measured`,
};

const COMPONENTS_TEXT = {
  title: (seen: number, all: number) => say`Components: ${seen} of ${all} drilled`,
  never: say`✗ never drilled{@component}`,
  done: say`✓ drilled{@component}`,
};

const DRILLS_TEXT = {
  title: (seen: number, all: number) => say`Drills: ${seen} of ${all} drilled`,
  never: say`✗ never drilled`,
  done: say`✓ drilled`,
};

/** Open findings of reviews; nothing when there are none. */
export function findingsSection(findings: readonly OpenFinding[]): Markup | false {
  if (findings.length === 0) return false;
  const overdueText = (days: number, due: string | null): Markup => {
    const word = markup`<strong class="missed">${say`✗ overdue`}</strong>`;
    return markup`${sayMarkup`${word} by ${counted(days, "day")}`} <small>${sayMarkup`was due by ${due}`}</small>`;
  };
  const overdue = findings.filter(({ overdueDays }) => overdueDays !== null).length;
  return section("findings", say`Open findings`, [
    table({
      caption: say`${counted(findings.length, "open finding")} from reviews, ${overdue} overdue`,
      columns: [
        { title: say`Finding` },
        { title: say`Severity` },
        { title: say`Owner` },
        { title: say`Age`, numeric: true },
        { title: say`Due{@finding}` },
        { title: say`Run` },
      ],
      rows: findings.map((finding): readonly Cell[] => [
        withNote(
          finding.title,
          listNames([finding.id, finding.ticket ?? ""].filter((part) => part !== "")),
        ),
        finding.severity,
        finding.owner ?? NO_VALUE,
        say`${counted(finding.ageDays, "day")}`,
        finding.overdueDays === null
          ? (finding.due ?? NO_VALUE)
          : overdueText(finding.overdueDays, finding.due),
        withNote(
          markup`<a href="${relativeLink(finding.dir)}">${finding.run}</a>`,
          finding.playbook,
        ),
      ]),
    }),
  ]);
}

/** The coverage section, listing what was and wasn't drilled. */
export function coveragePart(coverage: Coverage): Part {
  const drilled = coverage.drills.filter(({ runs }) => runs > 0).length;
  const body = [
    paragraph(
      say`Every run in this folder is counted, whatever its outcome, as long as its fault was confirmed to have taken effect.`,
    ),
    group(DRILLS_TEXT, coverage.drills),
    group(COMPONENTS_TEXT, coverage.components),
    group(OBJECTIVES_TEXT, coverage.objectives),
    ...(coverage.neverMeasured.length === 0
      ? []
      : [
          markup`<h3>${say`Objectives that were never measured`}</h3>`,
          list(
            coverage.neverMeasured.map(({ playbook, objective }) => say`${playbook}: ${objective}`),
          ),
        ]),
  ];
  return {
    id: "coverage",
    title: say`Coverage`,
    finding: say`Drills: ${drilled} of ${coverage.drills.length} drilled`,
    body,
  };
}

function group(words: typeof DRILLS_TEXT, rows: readonly CoverageRow[]): Markup {
  const never = rows.filter(({ runs }) => runs === 0);
  const seen = rows.filter(({ runs }) => runs > 0);
  const each = (
    shown: readonly CoverageRow[],
    note: (row: CoverageRow) => Text,
  ): readonly Markup[] =>
    shown.map(
      (row, index) =>
        markup`${index > 0 && say`; `}${storedEnglish(row.title)} <small>${note(row)}</small>`,
    );
  const unproved = ({ id, unproved: times }: CoverageRow): Text =>
    times > 0 ? say`(${id}, tried ${counted(times, "time")}, fault never confirmed)` : say`(${id})`;
  const run = ({ id, runs, last }: CoverageRow): Text =>
    say`(${id}, ${counted(runs, "run")}, last ${last?.slice(0, 10) ?? NO_VALUE})`;
  return markup`<h3>${words.title(seen.length, rows.length)}</h3>
${never.length > 0 && markup`<p>${sayMarkup`${markup`<strong class="missed">${words.never}</strong>`}: ${each(never, unproved)}`}</p>\n`}${
  seen.length > 0 &&
  markup`<p>${sayMarkup`${markup`<strong class="met">${words.done}</strong>`}: ${each(seen, run)}`}</p>\n`
}`;
}
