// Renders an exercise as Markdown for a ticket, and as terminal text.
import { STATUS_TEXT } from "../../measure/exercise/timeline.ts";
import { concat, joinWith, printLines } from "../../text/layout.ts";
import { joinTexts } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import { wrapper } from "../columns.ts";
import { NO_VALUE, OUTCOME_SIGN } from "../format.ts";
import { escapeMarkdown, markdownCode } from "../html/escape.ts";
import { markdownTable } from "../run/markdown.ts";
import { SEVERITY_TEXT, VERDICT_TEXT } from "../terms.ts";
import {
  actionsOf,
  briefFacts,
  clockTime,
  drillRemarks,
  drillSentence,
  ENTRY_TEXT,
  environmentOf,
  type Figure,
  figuresOf,
  outcomeWord,
  type ShownExercise,
  STATUS_SIGN,
  whenAndWho,
} from "./summary.ts";

function dotted(...parts: readonly (Text | null)[]): Text {
  return joinWith(
    parts.filter((part) => part !== null),
    " · ",
  );
}

function figureLine({ name, value, verdict, about, before }: Figure): Text {
  return say`${name}: ${dotted(value, verdict && VERDICT_TEXT[verdict], about, before)}`;
}

export function exerciseMarkdown(shown: ShownExercise): string {
  const { record, language } = shown;
  const { target } = record;
  const bullets = (items: readonly Text[]): Text =>
    joinWith(
      items.map((item) => concat`- ${escapeMarkdown(item)}\n`),
      "",
    );
  const listed = (title: Text, items: readonly Text[]): readonly Text[] =>
    items.length === 0 ? [] : [concat`## ${title}\n`, bullets(items)];
  const tabled = (title: Text, columns: readonly Text[], rows: readonly (readonly Text[])[]): readonly Text[] =>
    rows.length === 0
      ? []
      : [
          concat`## ${title}\n`,
          markdownTable(
            columns,
            rows.map((row) => row.map(escapeMarkdown)),
          ),
        ];
  const lines = [
    concat`# ${OUTCOME_SIGN[record.outcome]} ${say`${outcomeWord(record)}: ${escapeMarkdown(record.title)}`}\n`,
    concat`**${escapeMarkdown(record.verdict)}**\n`,
    concat`${escapeMarkdown(dotted(`${target.type}:${target.name}`, environmentOf(target), whenAndWho(record)))}\n`,
    bullets(figuresOf(record).map(figureLine)),
    ...tabled(
      say`What to do next`,
      [say`Finding`, say`Description`, say`Owner`, say`Status`],
      actionsOf(shown).map(({ id, severity, title, owner, standing }) => [
        dotted(id, SEVERITY_TEXT[severity]),
        title,
        owner ?? NO_VALUE,
        standing,
      ]),
    ),
    ...tabled(
      say`Drills`,
      [say`Drill`, say`Result`, say`What happened{@picture}`, say`Run`],
      record.drills.map((drill) => [
        concat`${drill.drill}. ${drill.title}`,
        concat`${STATUS_SIGN[drill.status]} ${STATUS_TEXT[drill.status]}`,
        dotted(drillSentence(drill, shown), ...drillRemarks(drill)),
        drill.run?.slice(-6) ?? NO_VALUE,
      ]),
    ),
    ...listed(
      say`Can't run on this cluster`,
      record.leftOut.map(({ title, reasons }) => say`${title}: ${joinTexts(reasons, ";")}`),
    ),
    ...listed(
      say`Scenario and people, as stated by the team`,
      briefFacts(record.brief, record.drills).map(([name, value]) => say`${name}: ${value}`),
    ),
    ...listed(
      say`Timeline (UTC)`,
      record.timeline.map(({ at, kind, text, by }) => dotted(clockTime(at, record), ENTRY_TEXT[kind], text, by)),
    ),
    say`${say`Evidence`}: ${markdownCode(`firedrill report verify ${record.id}`)}`,
  ];
  return printLines(lines, language).replaceAll("\n\n\n", "\n\n");
}

export function exerciseSummary(shown: ShownExercise, width: number): string {
  const { record, language } = shown;
  const wrap = wrapper(width, language);
  const actions = actionsOf(shown).flatMap(({ id, severity, title }) => wrap(dotted(SEVERITY_TEXT[severity], title), "  ", `${id}  `));
  const lines = [
    ...record.drills.flatMap((drill) =>
      wrap(
        say`${drill.title}: ${drillSentence(drill, shown) ?? STATUS_TEXT[drill.status]}`,
        "",
        `${STATUS_SIGN[drill.status]} ${drill.drill}. `,
      ),
    ),
    ...(actions.length === 0 ? [] : ["", say`Proposed findings:`, ...actions]),
    "",
    ...wrap(say`${outcomeWord(record)}: ${record.verdict}`, "", `${OUTCOME_SIGN[record.outcome]} `),
    ...figuresOf(record).flatMap((figure) => wrap(figureLine(figure), "  ", "- ")),
  ];
  return printLines(lines, language);
}
