// The end of a run in a terminal: verdict, objectives, recoveries, data.

import type { Outcome, Verdict } from "../../core/outcome.ts";
import type { ObjectiveResult, RunRecord } from "../../core/records/record.ts";
import { asClause, concat, joinWith, reword, sentence, upperFirst } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { ENGLISH, type Language, messageText, say, type Text } from "../../text/say.ts";
import {
  ANSWER_TEXT,
  ANSWER_VERDICT,
  backupVerdicts,
  evidenceSentences,
  QUESTION_TEXT,
} from "../backup/answers.ts";
import { allBackupFacts, isRehearsalOnly, restoredCopies } from "../backup/facts.ts";
import { type RebuildRow, rebuildViews } from "../backup/rebuild.ts";
import { type Wrap, wrapper } from "../columns.ts";
import {
  bareVerdict,
  furtherReasons,
  OUTCOME_SIGN,
  shortRecovery,
  stepLabel,
  VERDICT_SIGN,
} from "../format.ts";
import { oneLine } from "../html/escape.ts";
import { MARKED_TITLE, markedLines } from "../prediction/marked.ts";
import { OUTCOME_TEXT, recoveryName } from "../terms.ts";
import { dataFindings } from "./data-finding.ts";
import { nextStep } from "./next-step.ts";
import {
  factsLine,
  joinDetails,
  proposalLines,
  remarkLines,
  stageRows,
  timeFacts,
} from "./runbook.ts";
import { siteBlocks } from "./sites.ts";

export interface SummaryOptions {
  readonly color: boolean;
  /** Columns of the terminal. */
  readonly width: number;
  /** Must match the language the record was printed in. Defaults to English. */
  readonly language?: Language;
}

type Paint = (text: string, colour: Colour) => string;

/** SGR codes (ECMA-48). */
const COLOUR = { bold: 1, dim: 2, red: 31, green: 32, yellow: 33 } as const;
type Colour = keyof typeof COLOUR;

const OUTCOME_COLOUR: Readonly<Record<Outcome, Colour>> = {
  passed: "green",
  failed: "red",
  inconclusive: "yellow",
  refused: "yellow",
  aborted: "yellow",
  error: "red",
};
const VERDICT_COLOUR: Readonly<Record<Verdict, Colour>> = {
  met: "green",
  missed: "red",
  inconclusive: "yellow",
};

const INDENT = "  ";

/**
 * Several lines, each ending in a newline and none wider than `width` (words longer than that
 * excepted).
 */
export function renderSummary(record: RunRecord, options: SummaryOptions): string {
  const language = options.language ?? ENGLISH;
  const wrap = wrapper(options.width, language);
  const escape = String.fromCodePoint(0x1b);
  const paint: Paint = options.color
    ? (plain, colour) => `${escape}[${COLOUR[colour]}m${plain}${escape}[0m`
    : (plain) => plain;
  const next = record.outcome === "failed" ? nextStep(record) : null;
  const isOnlyCopy =
    record.run.copyOnly === true || (isRehearsalOnly(record) && restoredCopies(record).length > 0);
  const blocks = [
    verdict(record, wrap, paint, language),
    ...siteBlocks(record.sites).map(({ title, facts }) => [
      paint(messageText(title, language), "bold"),
      ...facts.flatMap(([name, value]) => wrap(oneLine(say`${name}: ${value}`), INDENT, "- ")),
    ]),
    ...runbookBlocks(record, wrap, paint),
    titledList(MARKED_TITLE, markedLines(record), wrap, paint),
    answers(record, wrap, paint),
    backups(record, wrap),
    ...rebuildBlocks(record, wrap, paint),
    isOnlyCopy ? [] : recoveries(record, wrap, paint, language),
    data(record, wrap),
    isOnlyCopy ? [] : limits(record, wrap, language),
    next === null ? [] : wrap(next, ""),
    advice(record, language).flatMap((reason) =>
      wrap(reason, "").map((line) => paint(line, "yellow")),
    ),
  ];
  return blocks
    .filter((block) => block.length > 0)
    .map((block) => block.map((line) => `${line}\n`).join(""))
    .join("\n");
}

/** Empty without lines. */
function titledList(
  title: Text,
  lines: readonly Text[],
  wrap: Wrap,
  paint: Paint,
): readonly string[] {
  if (lines.length === 0) return [];
  return [
    ...wrap(title, "").map((line) => paint(line, "bold")),
    ...lines.flatMap((line) => wrap(line, INDENT, "- ")),
  ];
}

function runbookBlocks(
  record: RunRecord,
  wrap: Wrap,
  paint: Paint,
): readonly (readonly string[])[] {
  const block = (title: Text, lines: readonly Text[]): readonly string[] =>
    titledList(title, lines, wrap, paint);
  const runbooks = (record.runbooks ?? []).map((runbook) => {
    const steps = stageRows(runbook).filter(
      ({ stage, reached }) => typeof stage === "number" && reached !== undefined,
    );
    const version = [
      `SHA-256 ${runbook.sha256.slice(0, 12)}`,
      runbook.commit !== null && `git ${runbook.commit.slice(0, 8)}`,
    ];
    return block(joinDetails([say`Runbook ${runbook.file}`, ...version]), [
      factsLine(timeFacts(runbook)),
      ...steps.map((row) => say`${row.label}: ${joinDetails([row.took, row.result])}`),
    ]);
  });
  return [
    ...runbooks,
    block(say`Proposed findings:`, proposalLines(record)),
    block(say`Notes and decisions`, remarkLines(record)),
  ];
}

function answers(record: RunRecord, wrap: Wrap, paint: Paint): readonly string[] {
  return backupVerdicts(record)
    .flatMap((each) => each.answers)
    .flatMap((each) => {
      const answerVerdict = ANSWER_VERDICT[each.answer];
      const head = wrap(
        concat`${QUESTION_TEXT[each.question]} ${reword(ANSWER_TEXT[each.answer], upperFirst)}`,
        INDENT,
        `${VERDICT_SIGN[answerVerdict]} `,
      );
      const evidence = evidenceSentences(each).flatMap((text) =>
        wrap(oneLine(text), INDENT.repeat(3)),
      );
      return [...head.map((line) => paint(line, VERDICT_COLOUR[answerVerdict])), ...evidence];
    });
}

function rebuildBlocks(
  record: RunRecord,
  wrap: Wrap,
  paint: Paint,
): readonly (readonly string[])[] {
  const lines = ({ name, verdict: own, result, evidence }: RebuildRow): readonly string[] => [
    ...wrap(oneLine(say`${name}: ${result}`), INDENT, `${VERDICT_SIGN[own]} `).map((line) =>
      paint(line, VERDICT_COLOUR[own]),
    ),
    ...(evidence === "" ? [] : wrap(oneLine(evidence), INDENT.repeat(3))),
  ];
  return rebuildViews(record, 20).flatMap(({ levels, stopped, facts }) => [
    levels.flatMap(lines),
    stopped.flatMap(lines),
    facts.flatMap(([name, value]) => wrap(concat`${name}: ${oneLine(value)}`, INDENT)),
  ]);
}

function backups(record: RunRecord, wrap: Wrap): readonly string[] {
  const facts = allBackupFacts(record);
  return facts.flatMap(([name, value]) => wrap(concat`${name}: ${oneLine(value)}`, INDENT));
}

/** Limitations of the target and its programs, which may explain the verdict. */
function limits(record: RunRecord, wrap: Wrap, language: Language): readonly string[] {
  const found = record.facts?.limits ?? [];
  return found.length === 0
    ? []
    : [
        messageText(say`Limits of this run`, language),
        ...found.flatMap((limit) => wrap(limit, INDENT, "- ")),
      ];
}

/** Advice for getting a conclusive result. Printed last, where the waiting user looks. */
function advice(record: RunRecord, language: Language): readonly string[] {
  return record.reasons.filter((reason) =>
    reason.endsWith(messageText(say`Close other programs and run it again.`, language)),
  );
}

/** Prints each result once: a reason shown in an objective's line is not repeated. */
function verdict(
  record: RunRecord,
  wrap: Wrap,
  paint: Paint,
  language: Language,
): readonly string[] {
  const outcome = messageText(OUTCOME_TEXT[record.outcome], language);
  const word = record.leftBroken
    ? `✗ ${messageText(say`STILL BROKEN (${outcome})`, language)}`
    : `${OUTCOME_SIGN[record.outcome]} ${outcome.toUpperCase()}`;
  const headline = bareVerdict(record, language);
  const judged = record.objectives.map(({ because }) => because);
  const elsewhere = [...judged, ...advice(record, language)];
  const isShownBelow = elsewhere.some((reason) => headline.includes(reason));
  const reasons = furtherReasons(
    isShownBelow ? { ...record, verdict: "" } : record,
    language,
  ).filter((reason) => !elsewhere.includes(reason));
  const colour = record.leftBroken ? "red" : OUTCOME_COLOUR[record.outcome];
  const lines = [
    paint(paint(word, colour), "bold"),
    ...(isShownBelow ? [] : wrap(headline, INDENT)),
  ];
  if (record.leftBroken)
    lines.push(
      ...wrap(say`Repair it now: firedrill recover ${record.run.run}`, INDENT).map((line) =>
        paint(line, "red"),
      ),
    );
  for (const reason of reasons.slice(0, 5)) lines.push(...wrap(reason, INDENT, "- "));
  const results = new Set(
    record.objectives.map((objective) => result(objective, wrap, paint).join("\n")),
  );
  if (record.outcome !== "refused") lines.push(...[...results].flatMap((text) => text.split("\n")));
  if (!record.complete)
    lines.push(
      ...wrap(
        say`Incomplete: ${record.journal.problem ?? say`the runner died, or is still running`}`,
        INDENT,
      ).map((line) => paint(line, "yellow")),
    );
  return lines;
}

function result(
  { verdict: given, because, fault, spec }: ObjectiveResult,
  wrap: Wrap,
  paint: Paint,
): readonly string[] {
  // The other sentences name their fault themselves.
  const line =
    fault !== undefined && spec.promise.kind.startsWith("rpo")
      ? sentence(say`${fault}, ${asClause(because)}{@scope}`)
      : because;
  const [first = "", ...rest] = wrap(line, INDENT, `${VERDICT_SIGN[given]} `);
  const sign = paint(VERDICT_SIGN[given], VERDICT_COLOUR[given]);
  return [`${INDENT}${sign}${first.slice(INDENT.length + VERDICT_SIGN[given].length)}`, ...rest];
}

/** Measurements beyond the objectives, one line per fault. */
function recoveries(
  record: RunRecord,
  wrap: Wrap,
  paint: Paint,
  language: Language,
): readonly string[] {
  const judged = new Set(
    record.objectives.flatMap(({ spec: { promise }, subject }) =>
      promise.kind === "rto" ? [subject ?? promise.of] : [],
    ),
  );
  const lines = record.steps.flatMap((step) => {
    const times = step.recoveries.flatMap((recovery) => {
      if (judged.has(recovery.subject ?? recovery.kind) || recovery.measured === null) return [];
      const name = recoveryName(recovery);
      return [
        joinWith(
          [recovery.subject === "api" ? name : asClause(name), shortRecovery(recovery)],
          " ",
        ),
      ];
    });
    return times.length === 0 ? [] : wrap(say`${stepLabel(step)}: ${listNames(times)}`, INDENT);
  });
  return lines.length === 0
    ? []
    : [paint(messageText(say`Also measured, from the fault`, language), "bold"), ...lines];
}

function data(record: RunRecord, wrap: Wrap): readonly string[] {
  const isJudged = record.objectives.some(
    ({ spec: { promise } }) => promise.kind === "rpo-writes" || promise.kind === "rpo-time",
  );
  return isJudged ? [] : dataFindings(record).flatMap((finding) => wrap(finding, INDENT));
}
