// The opening of a suite or an exercise: one table for all its runs.

import type { Outcome } from "../../core/outcome.ts";
import { type DrillStatus, STATUS_TEXT } from "../../core/records/drill-status.ts";
import { type Finding, findLead, isUrgent, rankFindings } from "../../core/records/finding.ts";
import { summarizeNotChecked } from "../../core/records/not-checked.ts";
import type { RunRecord } from "../../core/records/record.ts";
import { limitStrain } from "../../measure/fold/limit-usage.ts";
import { joinNames } from "../../text/lists.ts";
import { messageText, say, type Text } from "../../text/say.ts";
import { splitLead } from "../../text/sentences.ts";
import { cutColumns, displayWidth, shorten } from "../columns.ts";
import { badge, type Inline, rich, type Table } from "../document/model.ts";
import { inlineText } from "../document/text.ts";
import { NO_VALUE, OUTCOME_SIGN } from "../format.ts";
import { markup } from "../html/markup.ts";
import { chooseNext, findingBadge } from "./one-run.ts";
import { describeOutcome, MAX_OPENING_ROWS, type Opening, OUTCOME_TONE } from "./opening.ts";

/** 80 columns, less the indent and the gaps. */
const ROW_WIDTH = 72;
const MIN_SUBJECT_WIDTH = 19;

const WORST_FIRST: readonly Outcome[] = [
  "failed",
  "error",
  "aborted",
  "refused",
  "inconclusive",
  "passed",
];

export interface TabledRun {
  readonly name: string;
  readonly status: DrillStatus;
  /** Printed in the reader's language; null if it has none. */
  readonly record: RunRecord | null;
  /** The reason that it has no record. */
  readonly why?: Text | undefined;
  /** Runs that share this are one drill, which ran once for each node. */
  readonly partOf?: string | undefined;
}

/** A feature's account of several runs, by what they tested rather than by drill. */
export interface SuiteSummary {
  readonly table: Table;
  /** The runs that the table stands for. */
  readonly records: readonly RunRecord[];
  /** The findings that the table and the causes stand for. */
  readonly findings: readonly Finding[];
  /** The worst of them. */
  readonly lead: Finding | undefined;
  /** Each cause once, the worst first. `replaces` are its wordings in the runs' findings. */
  readonly causes: readonly { readonly text: Text; readonly replaces: readonly string[] }[];
  readonly fixedNotes: readonly Text[];
}

/** A finding, and the drill that it comes from. */
interface Named extends Finding {
  readonly name: string;
  readonly source: Finding;
  readonly weight: number;
}

export const STATUS_SIGN: Readonly<Record<DrillStatus, string>> = {
  ...OUTCOME_SIGN,
  skipped: "–",
  interrupted: "■",
  "not run": "·",
};

export function statusBadge(status: DrillStatus): Inline {
  return badge(
    hasOutcome(status) ? OUTCOME_TONE[status] : "none",
    STATUS_TEXT[status],
    STATUS_SIGN[status],
  );
}

function hasOutcome(status: DrillStatus): status is Outcome {
  return Object.hasOwn(OUTCOME_TONE, status);
}

/** Builds the first screen of several runs. `tally` counts the runs by their result. */
export function openRuns(
  ending: Pick<RunRecord, "outcome" | "leftBroken">,
  tally: Text,
  runs: readonly TabledRun[],
  summary?: SuiteSummary,
): Opening {
  const outcome = describeOutcome(ending);
  const absent = runs.filter(({ status }) => !hasOutcome(status)).map(({ name }) => name);
  const isPassed = ending.outcome === "passed" && !ending.leftBroken;
  const isSummarized = ({ record, status }: TabledRun): boolean =>
    summary?.records.some((each) => each === record) === true &&
    (status === "passed" || status === "failed");
  const all = rankAll(runs);
  // A refusal must not lead a suite that failed.
  const eligible = rankAll(
    runs.filter(({ status }) => ending.outcome !== "failed" || status === "failed"),
  );
  const findings = [
    ...all.filter(({ kind }) => kind === "broken" || kind === "down"),
    ...eligible.filter((each) => isUrgent(each) || (each.kind === "loss" && isProblem(each))),
    ...eligible.filter(({ source }) => source === summary?.lead),
    ...eligible,
  ];
  const lead = findings.find(isProblem);
  const unrecorded = runs.flatMap(({ name, status, record, why }) =>
    record === null && why !== undefined && hasOutcome(status) ? [{ name, what: why }] : [],
  );
  const problem = lead ?? unrecorded[0];
  const complete = isPassed ? describePass(runs) : tally;
  const calm = absent.length > 0 ? say`Incomplete: ${joinNames(absent)} did not run.` : complete;
  const tabled = pickWorstRuns(runs).filter((run) => !isSummarized(run));
  const rows = tabulate(tabled);
  const worstFirst = tabled.toSorted(
    (a, b) => Number(a.status === "passed") - Number(b.status === "passed"),
  );
  const isTold = ({ source }: Named): boolean => summary?.findings.includes(source) === true;
  const noted = [...Map.groupBy(runs, isSummarized)]
    .flatMap(([isRowless, some]) => listNoted(some, isRowless))
    .filter(({ source }) => source !== lead?.source);
  const failures = noted.filter((each) => !mustBeShown(each) && !isTold(each));
  const causes = summary?.causes ?? [];
  const share = (cause: string): Text =>
    causes.find(({ replaces }) => replaces.includes(cause))?.text ?? cause;
  const notChecked = runs.flatMap(({ record }) => record?.notChecked ?? []);
  return {
    ...outcome,
    ...(isPassed && absent.length > 0 && { word: say`passed, incomplete` }),
    line: say`${outcome.word}: ${tally}`,
    sentence: problem === undefined ? calm : say`${problem.name}: ${problem.what}`,
    columns: [say`Drill`, say`Worst finding`, say`Limit`, say`Result`],
    rows: rows.length > MAX_OPENING_ROWS ? tabulate(worstFirst) : rows,
    cause: lead?.cause && share(lead.cause),
    notes: [
      ...tellOnce(failures),
      ...causes.map(({ text }) => text),
      ...listOtherCauses(failures, lead).map(share),
      ...tellOnce(unrecorded.filter((each) => each !== problem)),
      ...tellOnce(
        isPassed ? all.filter((each) => each.kind === "caveat" && !each.isAlwaysShown) : [],
      ),
    ],
    fixedNotes: [
      ...tellOnce([...noted.filter(mustBeShown), ...listAlwaysShown(all, lead)]),
      ...(summary?.fixedNotes ?? []),
      ...summarizeNotChecked(notChecked),
    ],
    next:
      isPassed && absent.length > 0
        ? { text: say`Schedule the drills that did not run: ${joinNames(absent)}.`, commands: [] }
        : chooseNext(findings, ending.outcome, notChecked),
  };
}

function describePass(runs: readonly TabledRun[]): Text {
  return runs.some(({ record }) => record?.findings.some(({ isAccepted }) => isAccepted))
    ? say`Every drill ran. Only known failures missed a limit.`
    : say`Every drill ran, and stayed within its limits.`;
}

/** Keeps one quote of a log, from the leading drill if that has any. */
function listAlwaysShown(all: readonly Named[], lead: Named | undefined): readonly Named[] {
  const quotes = all.filter(({ isQuote }) => isQuote);
  const quote = quotes.find(({ name }) => name === lead?.name) ?? quotes[0];
  return all.filter((each) => (each.isQuote ? each === quote : each.isAlwaysShown));
}

/** Ranks the findings of all runs. Among equals, the run that was furthest beyond a limit leads. */
function rankAll(runs: readonly TabledRun[]): readonly Named[] {
  return rankFindings(
    runs.flatMap(({ name, record }) => {
      const weight = Math.max(0, ...(record?.objectives ?? []).map(limitStrain));
      return (record?.findings ?? []).map((source) => ({ ...source, name, source, weight }));
    }),
  );
}

/** Keeps one run of each drill: the worst, if it ran once for each node. */
export function pickWorstRuns(runs: readonly TabledRun[]): readonly TabledRun[] {
  return [...Map.groupBy(runs, ({ partOf }, index) => partOf ?? index).values()].flatMap(
    (parts) => {
      const status = worstOutcome(parts.map((part) => part.status));
      const worst = parts.filter((part) => part.status === status);
      const lead = rankAll(worst)[0]?.source;
      const leading = worst.filter(({ record }) => record?.findings.some((each) => each === lead));
      return [...leading, ...worst, ...parts].slice(0, 1);
    },
  );
}

export function worstOutcome(statuses: readonly DrillStatus[]): Outcome {
  return WORST_FIRST.find((each) => statuses.includes(each)) ?? "error";
}

function isProblem(finding: Finding): boolean {
  return isUrgent(finding) || finding.verdict === "missed" || finding.verdict === "inconclusive";
}

/** These are shown whatever their verdict. */
function isHarm({ kind }: Finding): boolean {
  return kind === "loss" || kind === "harm";
}

function mustBeShown(finding: Finding): boolean {
  return isUrgent(finding) || isHarm(finding) || finding.verdict === "inconclusive";
}

/** A run with a row of its own adds only its leading problem. One without adds all, and its harms. */
function listNoted(runs: readonly TabledRun[], isRowless: boolean): readonly Named[] {
  if (!isRowless)
    return runs.flatMap((run) =>
      run.status === "passed" ? [] : rankAll([run]).filter(isProblem).slice(0, 1),
    );
  const noted = rankAll(runs).filter((each) => isProblem(each) || isHarm(each));
  // A store may lose writes in every drill, and its worst loss stands for them all.
  return [
    ...Map.groupBy(noted, (each, index) => (isHarm(each) ? each.subject : index)).values(),
  ].flatMap((same) => same.slice(0, 1));
}

/** Says each sentence once, after the names of all drills that it is true of. */
function tellOnce(notes: readonly { readonly name: string; readonly what: Text }[]): Text[] {
  return [...Map.groupBy(notes, ({ what }) => messageText(what)).values()].map((same) => {
    const names = joinNames([...new Set(same.map(({ name }) => name))]);
    return say`${names}: ${same[0]?.what ?? ""}`;
  });
}

function listOtherCauses(failures: readonly Finding[], lead: Finding | undefined): string[] {
  const identify = ({ causedBy, cause }: Finding): string | null => causedBy ?? cause;
  return [...Map.groupBy(failures, identify)].flatMap(([id, [first]]) =>
    lead !== undefined && id === identify(lead) ? [] : (first?.cause ?? []),
  );
}

/** Shortens each finding to the room that the other columns leave on a line of 80. */
function tabulate(runs: readonly TabledRun[]): Table["rows"] {
  const whole = runs.flatMap((run) => listRows(run, ROW_WIDTH));
  const width = (column: number): number =>
    Math.max(5, ...whole.map((row) => displayWidth(messageText(inlineText(row[column] ?? "")))));
  const room = Math.max(MIN_SUBJECT_WIDTH, ROW_WIDTH - width(0) - width(2) - width(3));
  return runs.flatMap((run) => listRows(run, room));
}

/** A run's worst figure, and below it what must never be out of sight. */
function listRows({ name, status, record, why }: TabledRun, room: number): Table["rows"] {
  const findings = record?.findings ?? [];
  const worst = findLead(findings);
  const describe = ({ subject, what, figure, limit }: Finding): readonly Inline[] => {
    const [words, end] = figure === null ? [splitLead(what)[0], ""] : [subject, ` · ${figure}`];
    const left = room - displayWidth(end);
    // Beside a long figure or name, the subject is only legible on two lines.
    const cut = cutColumns(words, left < MIN_SUBJECT_WIDTH ? room + Math.max(0, left) : left);
    return [rich(markup`${words}${end}`, cutColumns(cut + end, ROW_WIDTH)), limit ?? NO_VALUE];
  };
  const others = findings.filter(
    (each) =>
      each !== worst &&
      each.figure !== null &&
      ["broken", "down", "loss", "harm"].includes(each.kind),
  );
  return [
    [
      name,
      ...(worst === undefined ? [shorten(why ?? NO_VALUE, room), NO_VALUE] : describe(worst)),
      statusBadge(status),
    ],
    ...others.map((each) => ["↳", ...describe(each), findingBadge(each, record ?? undefined)]),
  ];
}
