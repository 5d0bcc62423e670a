// Each drill that ran, as a row of the first page: its headline's figure, who ended the outage, and
// the data lost. What was not measured is never shown as zero.

import { isServiceRto } from "../../../../core/objective.ts";
import { isReplicasProbe } from "../../../../core/probe-traits.ts";
import type { DrillStatus } from "../../../../core/records/drill-status.ts";
import type { Ender, Interruption } from "../../../../core/records/fault-impact.ts";
import { type Finding, findLead } from "../../../../core/records/finding.ts";
import type { ObjectiveResult, RunRecord } from "../../../../core/records/record.ts";
import { limitUsage } from "../../../../measure/fold/limit-usage.ts";
import { isLoss, isOutage } from "../../../../measure/fold/verdict.ts";
import { thresholdValue } from "../../../../report/format.ts";
import { faultFigures } from "../../../../report/run/fault-figures.ts";
import { sentence } from "../../../../text/layout.ts";
import { counted, messageText, say, type Text } from "../../../../text/say.ts";
import { splitLead } from "../../../../text/sentences.ts";
import { formatDuration } from "../../../../util/duration.ts";
import type { DrillRecord } from "../../core/records/exercise-record.ts";
import type { ShownExercise } from "../summary.ts";

export interface Reading {
  readonly value: Text;
  readonly limit: Text | null;
  readonly isMissed: boolean;
}

export interface Headline extends Reading {
  /** What was measured, such as "Outage: API writes". */
  readonly subject: Text | null;
  /** Shares of the limit, now and in the last exercise. Null where there is no bar or no mark. */
  readonly usage: number | null;
  readonly usageBefore: number | null;
  readonly before: Text | null;
}

export interface LongestOutage {
  /** 0 if none was seen. */
  readonly ms: number;
  /** It had not ended, so `ms` is a lower bound. */
  readonly isOpen: boolean;
}

export interface TestedDrill {
  readonly drill: DrillRecord<Text>;
  /** Its title, with its number if another drill has the same. */
  readonly name: Text;
  readonly record: RunRecord | undefined;
  readonly headline: Headline;
  /** Null stands for an interruption that did not end. */
  readonly enders: readonly (Ender | null)[];
  /** Null if it was not measured, like `loss`. */
  readonly longest: LongestOutage | null;
  readonly loss: Reading | null;
}

/** The worst first. A drill with another status tested nothing. */
const TESTED_STATUSES: readonly DrillStatus[] = [
  "failed",
  "error",
  "aborted",
  "inconclusive",
  "passed",
];

const SAME_OUTAGE = 1.05;
const NO_BAR = { usage: null, usageBefore: null, before: null };

export function wasTested({ status }: DrillRecord<Text>): boolean {
  return TESTED_STATUSES.includes(status);
}

export function nameDrill(
  { drill, title }: DrillRecord<Text>,
  all: readonly DrillRecord<Text>[],
): Text {
  const namesakes = all.filter((each) => messageText(each.title) === messageText(title));
  return namesakes.length > 1 ? say`${title} (drill ${drill})` : title;
}

/** The worst first. */
export function listTested({ record: { drills }, runs }: ShownExercise): readonly TestedDrill[] {
  const rank = ({ drill, record }: TestedDrill): number =>
    record?.leftBroken === true ? -1 : TESTED_STATUSES.indexOf(drill.status);
  const usage = ({ headline }: TestedDrill): number => Math.min(headline.usage ?? 0, 1e9);
  return drills
    .filter(wasTested)
    .map((drill) => describeTested(drill, nameDrill(drill, drills), runs.get(drill.run ?? "")))
    .toSorted((a, b) => rank(a) - rank(b) || usage(b) - usage(a));
}

function describeTested(drill: DrillRecord<Text>, name: Text, record?: RunRecord): TestedDrill {
  const common = {
    drill,
    name,
    record,
    loss: record === undefined ? null : readLoss(drill, record),
  };
  // A figure beside its limit would read as a verdict.
  if (record === undefined || (drill.status !== "passed" && drill.status !== "failed"))
    return { ...common, headline: noFigure(say`no result`), enders: [], longest: null };
  const finding = pickFinding(record);
  const objective = record.objectives.find(({ spec }) => spec.id === finding?.objective);
  return {
    ...common,
    headline:
      finding === undefined
        ? { ...noFigure(say`not measured`), subject: splitLead(record.headline)[0] }
        : readHeadline(drill, finding, objective),
    enders: listEnders(record, objective),
    longest: preferHeadline(findLongestOutage(record), objective),
  };
}

/** What went wrong in a drill that didn't pass, in one sentence. Null if its run is missing. */
export function describeProblem({ record, headline }: TestedDrill): Text | null {
  const lead = findLead(record?.findings ?? []);
  if (record === undefined || lead === undefined) return null;
  const missed = record.objectives.find(({ spec }) => spec.id === lead.objective);
  const { value, limit, isMissed } = headline;
  // The drill's own sentence is about the recovery, and a cause says more than a figure.
  if (
    missed?.measuredValue == null ||
    !isOutage(missed) ||
    !isMissed ||
    lead.causedBy !== undefined
  )
    return sentence(splitLead(lead.what)[0]);
  const [asked, ...others] = (record.customers ?? []).filter(({ probe }) =>
    missed.spec.probes.includes(probe),
  );
  return asked === undefined || others.length > 0
    ? say`The outage lasted ${value}, against a limit of ${limit ?? ""}.`
    : say`${asked.subject ?? asked.probe} was down for ${value}, against a limit of ${limit ?? ""}.`;
}

function noFigure(value: Text): Headline {
  return { value, limit: null, isMissed: false, subject: null, ...NO_BAR };
}

/** The finding that leads the drill's own report, or the next one if that has no figure. */
function pickFinding({ findings, objectives, outcome }: RunRecord): Finding | undefined {
  const isAboutData = ({ kind, objective }: Finding): boolean =>
    kind === "loss" || objectives.some((each) => each.spec.id === objective && isLoss(each));
  return findLead(
    findings.filter(
      (each) =>
        each.figure !== null && !isAboutData(each) && (outcome !== "passed" || isMeasure(each)),
    ),
  );
}

/** Other findings answer a question, such as whether a drain finished. */
function isMeasure({ kind, objective }: Finding): boolean {
  return objective !== undefined || kind === "limit" || kind === "workload";
}

function readHeadline(
  { before }: DrillRecord<Text>,
  finding: Finding,
  objective: ObjectiveResult | undefined,
): Headline {
  const { subject, figure: known, verdict } = finding;
  const [figure, limit] = [known ?? "", isMeasure(finding) ? finding.limit : null];
  const reading = { subject, value: figure, limit, isMissed: verdict === "missed" };
  if (objective === undefined || objective.verdict === "inconclusive")
    return { ...reading, ...NO_BAR };
  const { spec, unseen } = objective;
  const beforeMs = before?.recoveriesMs[spec.id];
  const hasBefore = spec.promise.kind === "rto" && beforeMs !== undefined;
  return {
    ...reading,
    value: withoutBounds(objective, limit) ?? figure,
    usage: unseen === true ? 0 : limitUsage(objective),
    usageBefore: hasBefore ? beforeMs / Math.max(1, thresholdValue(spec.promise)) : null,
    before: hasBefore ? describeBefore(beforeMs) : null,
  };
}

function describeBefore(ms: number): Text {
  return ms === 0 ? say`no outage` : formatDuration(ms);
}

/** Whether the headline's figure is the drill's longest outage. */
export function headlinesLongest({ headline, longest }: TestedDrill): boolean {
  return longest !== null && messageText(describeOutage(longest)) === messageText(headline.value);
}

/** Null if only the finding's own figure says enough. */
function withoutBounds(objective: ObjectiveResult, limit: string | null): Text | null {
  const { spec, measuredValue, unseen, verdict } = objective;
  if (spec.promise.kind !== "rto" || measuredValue === null) return null;
  const value = describeOutage({ ms: unseen === true ? 0 : measuredValue, isOpen: false });
  return verdict === "missed" && value === limit ? null : value;
}

export function describeOutage({ ms, isOpen }: LongestOutage): Text {
  if (isOpen) return say`more than ${formatDuration(ms)}`;
  return ms === 0 ? say`none seen` : formatDuration(ms);
}

/** Who ended the headline's interruption, and then each other fault's. */
function listEnders(record: RunRecord, objective?: ObjectiveResult): readonly (Ender | null)[] {
  const faults = faultFigures(record);
  const all = faults
    .flatMap(({ byProbe }) => byProbe)
    .toSorted((a, b) => b.durationMs - a.durationMs);
  const own =
    objective !== undefined && isOutage(objective)
      ? (all.find(({ durationMs }) => durationMs === objective.measuredValue) ?? all[0])
      : undefined;
  const others = faults.filter(
    ({ interruptions, byProbe }) =>
      interruptions.length > 0 && !byProbe.some((each) => each === own),
  );
  const isByRunbook = record.outcome === "passed" && (record.runbooks ?? []).length > 0;
  return [
    ...new Set([
      ...[own ?? [], others].flat().map(({ endedBy }) => endedBy),
      ...(isByRunbook ? ["runbook" as const] : []),
    ]),
  ];
}

function findLongestOutage(record: RunRecord): LongestOutage | null {
  const judged = record.objectives.flatMap(({ spec, verdict, measuredValue, unseen }) =>
    isServiceRto(spec) && verdict !== "inconclusive" && measuredValue !== null
      ? [{ ms: unseen === true ? 0 : measuredValue, isOpen: false }]
      : [],
  );
  const hasOpenMiss = record.objectives.some(
    ({ spec, verdict, measuredValue }) =>
      isServiceRto(spec) && verdict === "missed" && measuredValue === null,
  );
  // Customers may be served while replicas are missing.
  const isOfReplicas = ({ probe }: Interruption): boolean =>
    record.probes.some((each) => each.probe === probe && isReplicasProbe(each.type));
  const isAsked = (record.customers ?? []).length > 0;
  const seen = faultFigures(record)
    .flatMap(({ interruptions, byProbe }) => (hasOpenMiss ? byProbe : interruptions))
    .filter((each) => !(isAsked && isOfReplicas(each)))
    .map(({ durationMs, toMs }) => ({ ms: durationMs, isOpen: toMs === null }));
  const [longest = null] = [...judged, ...seen].toSorted((a, b) => b.ms - a.ms);
  // A step that times an outage itself gives no number to compare.
  const hasOwnLimit = record.findings.some(
    ({ kind, objective }) => kind === "limit" && objective === undefined,
  );
  return longest?.ms === 0 && hasOwnLimit === true ? null : longest;
}

/** Probes that saw the same outage time it a little differently. */
function preferHeadline(
  longest: LongestOutage | null,
  objective: ObjectiveResult | undefined,
): LongestOutage | null {
  const ms = objective !== undefined && isOutage(objective) ? objective.measuredValue : null;
  return ms !== null && longest?.isOpen === false && longest.ms <= ms * SAME_OUTAGE
    ? { ms, isOpen: false }
    : longest;
}

function readLoss({ lostWrites }: DrillRecord<Text>, record: RunRecord): Reading | null {
  const judged = record.objectives
    .filter(isLoss)
    .toSorted(
      (a, b) =>
        Number(b.verdict === "missed") - Number(a.verdict === "missed") ||
        limitUsage(b) - limitUsage(a),
    );
  const worst = judged.find(
    ({ verdict, measuredValue }) =>
      verdict === "missed" || (verdict === "met" && (measuredValue ?? 0) > 0),
  );
  if (worst !== undefined) {
    const { spec, measured, verdict } = worst;
    const finding = record.findings.find(({ objective }) => objective === spec.id);
    const isCount = spec.promise.kind === "rpo-writes";
    const limit = thresholdValue(spec.promise);
    return {
      value: finding?.figure ?? measured,
      limit: isCount ? say`${counted(limit, "write")}` : formatDuration(limit),
      isMissed: verdict === "missed",
    };
  }
  const unlimited = { limit: null, isMissed: false };
  if (lostWrites === null) return null;
  if (lostWrites > 0) return { value: say`${counted(lostWrites, "write")}`, ...unlimited };
  const isComplete =
    judged.every(({ verdict }) => verdict === "met") &&
    [record.data, ...(record.ledgers ?? [])].every((check) => check?.complete !== false);
  return isComplete ? { value: say`none`, ...unlimited } : null;
}
