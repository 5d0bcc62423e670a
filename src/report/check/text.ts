// Renders a check for the terminal, worst findings first, with each rule's reason and fix shown
// once.

import type { ReadinessFinding, ReadinessReport, Severity } from "../../core/records/readiness.ts";
import { concat } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { type Language, messageText, say, type Text } from "../../text/say.ts";
import { groupBy } from "../../util/group-by.ts";
import { wrapper } from "../columns.ts";
import { oneLine } from "../html/escape.ts";
import { describeMethod, lossLines } from "../prediction/text.ts";
import { SEVERITY_TEXT } from "../terms.ts";
import {
  checkedTarget,
  describeScope,
  type FindingGroup,
  groupFindings,
  groupFixes,
  summarizeCheck,
} from "./groups.ts";

export interface CheckTextOptions {
  readonly width: number;
  /** Show every finding instead of the first few per rule. */
  readonly all: boolean;
  readonly paint: (style: "bold" | "dim" | "red" | "green" | "yellow", text: string) => string;
}

/** Fixes for each rule, and findings for each fix. */
const MAX_SHOWN = 5;
const COLOUR: Readonly<Record<Severity, "red" | "yellow" | "dim">> = {
  high: "red",
  medium: "yellow",
  low: "dim",
};
const STATUS_COLOUR = { passed: "green", failed: "red", inconclusive: "yellow" } as const;

export function renderCheckText(
  report: ReadinessReport,
  language: Language,
  options: CheckTextOptions,
): string {
  const { paint } = options;
  const wrap = wrapper(options.width, language);
  const { notChecked, accepted, unmatched, prediction } = report;
  const { status, sign, headline } = summarizeCheck(report);
  const print = (text: Text): string => messageText(text, language);
  const version =
    report.target.kubernetes === null ? "" : `  Kubernetes ${oneLine(report.target.kubernetes)}`;
  const lines = [
    `${paint("bold", checkedTarget(report))}${version}`,
    paint(STATUS_COLOUR[status], `${sign} ${print(headline)}`),
    ...wrap(describeScope(report), "  "),
    ...(prediction === undefined
      ? []
      : [
          ...wrap(describeMethod(prediction), "  "),
          "",
          paint("bold", print(say`Worst first, with the room that is left`)),
          ...lossLines(prediction, options.all, wrap),
        ]),
    ...groupFindings(report).flatMap((group) => ["", ...groupLines(group, language, options)]),
    ...section(
      say`Not checked`,
      [...groupBy(notChecked, ({ why }) => why)].map(
        ([why, of]) => say`${listNames(of.map(({ rule }) => rule))}: ${why}`,
      ),
    ),
    ...section(
      say`Accepted by the baseline`,
      accepted.map(
        ({ what, id, acceptance: { by, until, why } }) =>
          concat`${what} [${id}] ${say`accepted until ${until} by ${by}: ${why}`}`,
      ),
    ),
    ...section(
      say`Baseline entries with no matching finding`,
      unmatched.map(({ finding }) => finding),
      say`These baseline entries no longer match any finding. Remove them, or correct their names.`,
    ),
    ...section(say`Assumptions`, prediction?.assumptions ?? []),
    ...(suggestsPrediction(report)
      ? [
          "",
          ...wrap(
            say`To see what losing each node or zone would do, add --lose node or --lose zone.`,
            "",
          ),
        ]
      : []),
  ];
  return lines.map((line) => `${line}\n`).join("");

  function section(title: Text, items: readonly Text[], how?: Text): readonly string[] {
    if (items.length === 0) return [];
    return [
      "",
      paint("bold", print(title)),
      ...items.flatMap((item) => wrap(item, "  ", "- ")),
      ...(how === undefined ? [] : wrap(how, "  ")),
    ];
  }
}

function suggestsPrediction({ prediction, target }: ReadinessReport): boolean {
  return prediction === undefined && target.kubernetes !== null && target.against === undefined;
}

function groupLines(
  group: FindingGroup,
  language: Language,
  { all, paint, width }: CheckTextOptions,
): readonly string[] {
  const { rule, severity, findings } = group;
  const wrap = wrapper(width, language);
  const word = messageText(SEVERITY_TEXT[severity], language).toUpperCase();
  const more = (count: number): readonly string[] =>
    count > 0 ? wrap(say`and ${count} more: --all lists them`, "  ") : [];
  const why = wrap(say`${say`Why it matters`}: ${rule.why}`, "  ").map((line) =>
    paint("dim", line),
  );
  const limit = all ? findings.length : MAX_SHOWN;
  const fixes = groupFixes(group);
  return [
    `${paint(COLOUR[severity], word)}  ${paint("bold", rule.title)}  ${paint("dim", rule.id)}`,
    ...fixes
      .slice(0, limit)
      .flatMap(([fix, alike], index) => [
        ...(index === 0 ? [] : [""]),
        ...alike.slice(0, limit).flatMap((finding) => wrap(findingText(finding), "  ", "- ")),
        ...more(alike.length - limit),
        ...(index === 0 ? why : []),
        ...wrap(say`${say`What to do`}: ${fix}`, "  "),
      ]),
    ...more(fixes.slice(limit).flatMap(([, alike]) => alike).length),
  ];
}

function findingText({ what, expired }: ReadinessFinding): Text {
  return expired === undefined
    ? what
    : concat`${what} (${say`${expired.by} accepted this finding until ${expired.until}, but that date has passed`})`;
}
