// The regression gate's sentences and table, for the terminal, GitHub and the page.
import { sourceName } from "../../../core/records/source.ts";
import { formatShare, NO_VALUE } from "../../../report/format.ts";
import { valueText } from "../../../report/run/objective-value.ts";
import { concat, sentence } from "../../../text/layout.ts";
import { abbreviateList, distinctTexts, joinTexts, listNames } from "../../../text/lists.ts";
import { counted, type Message, messageText, say, type Text } from "../../../text/say.ts";
import {
  type ComparedObjective,
  type Comparison,
  type GateVerdict,
  VERDICTS,
} from "./comparison.ts";
import type { Reading } from "./gate-run.ts";
import type { Point } from "./judge.ts";
import { minChangeText } from "./min-change.ts";

export const GATE_TEXT: Readonly<Record<GateVerdict, Message>> = {
  worse: say`worse`,
  "not-compared": say`not compared`,
  "too-few-runs": say`too few runs`,
  better: say`better`,
  "no-change": say`no change found`,
};

export const GATE_SIGN: Readonly<Record<GateVerdict, string>> = {
  worse: "✗",
  "not-compared": "!",
  "too-few-runs": "!",
  better: "✓",
  "no-change": "✓",
};

export function headline({ verdict, objectives }: Comparison): Text {
  const found = objectives.filter((each) => each.verdict === verdict);
  const [first] = found;
  if (first === undefined) return say`Nothing was compared, because no run has an objective.`;
  const [count, all] = [found.length, say`${counted(objectives.length, "objective")}`];
  switch (verdict) {
    case "worse":
    case "better":
      return count === 1
        ? describeChange(first)
        : say`${describeChange(first)} ${say`${counted(count - 1, "more objective")} changed the same way.`}{@sentences}`;
    case "not-compared":
      return say`${count} of ${all} had no baseline, so a regression would go unnoticed.`;
    case "too-few-runs":
      return say`${count} of ${all} had too few runs, so a regression would go unnoticed.`;
    case "no-change":
      return say`No change was found in ${all}.`;
  }
}

export function describeChange(compared: ComparedObjective): Text {
  const { drill, objective, kind, baselineMedian, median } = compared;
  const [before, now] = [readingText(kind, baselineMedian), readingText(kind, median)];
  return messageText(before) === messageText(now)
    ? say`${objective} of ${drill} changed in its worst runs, while its median stayed at ${now}.`
    : say`${objective} of ${drill} went from ${before} to ${now}.`;
}

export function readingText(kind: Reading["kind"], value: Reading["value"]): Text {
  if (value === "unmeasured") return NO_VALUE;
  if (value !== "never") return valueText(kind, value);
  return kind === "rto" ? say`not recovered` : say`missed, no value`;
}

export const COLUMNS: readonly Text[] = [
  say`Objective`,
  say`Baseline (runs)`,
  say`Now (runs)`,
  say`Change`,
  say`Result`,
];

/** The baseline, the new runs and the change, as medians. */
export function figureCells(compared: ComparedObjective): readonly Text[] {
  const { kind, baseline, outdated, runs } = compared;
  const side = (median: Reading["value"], points: readonly Point[]): Text =>
    median === "unmeasured"
      ? NO_VALUE
      : say`${readingText(kind, median)} (${countMeasured(points)})`;
  return [
    side(compared.baselineMedian, baseline.slice(outdated)),
    side(compared.median, runs),
    changeText(compared),
  ];
}

function changeText({ kind, baselineMedian: before, median }: ComparedObjective): Text {
  if (typeof before !== "number" || typeof median !== "number") return NO_VALUE;
  if (median === before) return "0";
  return concat`${median > before ? "+" : "-"}${valueText(kind, Math.abs(median - before))}`;
}

function countMeasured(points: readonly Point[]): number {
  return points.filter(({ value }) => value !== "unmeasured").length;
}

/** Objectives by drill, the drills with the most important verdicts first. */
export function groupByDrill({
  objectives,
}: Comparison): readonly (readonly [drill: string, objectives: readonly ComparedObjective[]])[] {
  const urgency = (own: readonly ComparedObjective[]): number =>
    Math.min(...own.map(({ verdict }) => VERDICTS.indexOf(verdict)));
  return [...Map.groupBy(objectives, ({ drill }) => drill)].toSorted(
    ([, a], [, b]) => urgency(a) - urgency(b),
  );
}

/** What kept the gate from judging, each with its advice. */
export function listWarnings(comparison: Comparison): readonly Text[] {
  const { objectives, problems } = comparison;
  const reasons = Map.groupBy(
    objectives.flatMap(({ why, drill }) => (why === null ? [] : [{ why, drill }])),
    ({ why }) => messageText(why),
  );
  const missing = [...reasons.values()].map((same) => {
    const drills = abbreviateList([...new Set(same.map(({ drill }) => drill))]);
    return sentence(say`Not compared: ${drills}, because ${same[0]?.why ?? ""}`);
  });
  const advice = say`To get a baseline, run the same command on the main branch, and keep its reports in ${comparison.baseline}.`;
  return [
    ...problems.map(sentence),
    ...missing,
    ...(missing.length > 0 && problems.length === 0 ? [advice] : []),
    ...describeNeeds(objectives),
  ];
}

function describeNeeds(objectives: readonly ComparedObjective[]): readonly Text[] {
  const neediest = [...Map.groupBy(objectives, ({ drill }) => drill).values()].flatMap((own) =>
    own.toSorted((a, b) => (b.needs?.runs ?? 0) - (a.needs?.runs ?? 0)).slice(0, 1),
  );
  const short = neediest.flatMap(({ needs, drill, runs, baseline, outdated }) => {
    if (needs === null) return [];
    const [has, had] = [countMeasured(runs), countMeasured(baseline.slice(outdated))];
    const need = say`it takes at least ${counted(needs.runs, "measured run")} and ${needs.baseline} in the baseline, and there are ${has} and ${had}.`;
    const cures = [
      needs.runs > runs.length && say`Use --repeat ${needs.runs}.`,
      has < needs.runs &&
        has < runs.length &&
        say`Runs without a value could hide a regression: see their reports.`,
      needs.baseline > had && say`Run the drill more often on the main branch.`,
    ].filter((each) => each !== false);
    const text = cures.reduce((all, each) => say`${all} ${each}{@sentences}`, need);
    return [{ drill, text }];
  });
  return [...Map.groupBy(short, ({ text }) => messageText(text)).values()].map(
    (same) =>
      say`Too few runs of ${abbreviateList([...new Set(same.map(({ drill }) => drill))])}: ${same[0]?.text ?? ""}`,
  );
}

/** What a median would hide. */
export function listNotes({ drills, objectives }: Comparison): readonly Text[] {
  const ofDrills = drills.flatMap(({ drill, runs, notPassed }) => [
    notPassed > 0 && say`${drill}: ${notPassed} of ${counted(runs, "run")} did not pass.`,
    !objectives.some((each) => each.drill === drill) && say`${drill} has no objective to compare.`,
  ]);
  const ofObjectives = objectives.flatMap(({ drill, objective, runs, baseline, outdated }) => {
    const count = (wanted: Reading["value"], points: readonly Point[]): number =>
      points.filter(({ value }) => value === wanted).length;
    const [never, unmeasured] = [count("never", runs), count("unmeasured", runs)];
    return [
      never > 0 &&
        say`${objective} of ${drill} was missed without a value, which ranks worst, in ${counted(never, "new run")} and ${count("never", baseline.slice(outdated))} of the baseline.`,
      unmeasured > 0 &&
        say`${objective} of ${drill} has no value in ${counted(unmeasured, "run")}.`,
      outdated > 0 &&
        say`${objective} of ${drill} changed within the baseline, so Firedrill left out ${counted(outdated, "older run")}.`,
    ];
  });
  return [...ofDrills, ...ofObjectives].filter((note) => note !== false);
}

/** What was compared with what, and by which rule. */
export function describeMethod(comparison: Comparison): readonly Text[] {
  const { source, drills, baseline, minChange, falseAlarms } = comparison;
  const branches = distinctTexts(
    drills.flatMap(({ branch, baselineRuns }) =>
      baselineRuns === 0 ? [] : (branch ?? say`no recorded branch`),
    ),
  );
  const sides = [
    ...(source === null ? [] : [say`Now: ${sourceName(source)}`]),
    branches.length === 0
      ? say`Baseline: ${baseline}`
      : say`Baseline: ${baseline} (${listNames(branches)})`,
  ];
  return [
    sentence(joinTexts(sides, ".")),
    say`Values are medians. A change counts if a rank test finds it, and it reaches ${minChangeText(minChange)} and the measurement's resolution. Chance alone makes at most ${formatShare(falseAlarms)} of comparisons say "worse".`,
  ];
}
