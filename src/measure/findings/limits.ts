// One finding for each objective, with its bounds and its likely cause.

import { isServiceRto } from "../../core/objective.ts";
import type { ObjectiveResult } from "../../core/records/record.ts";
import { messageText, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Collected } from "../fold/collect.ts";
import { limitStrain, limitUsage } from "../fold/limit-usage.ts";
import { isLoss, isOutage, isService } from "../fold/verdict.ts";
import { isWidened } from "../fold/words.ts";
import { traceProbes } from "../impact/interruptions.ts";
import { boundWindows, objectiveWindow } from "../objectives.ts";
import { type Evidence, findRecovery, pickTimelines } from "../recovery.ts";
import { runnerTimelines } from "../samples/trusted-series.ts";
import { overlapMs, type Span } from "../spans.ts";
import type { Timeline } from "../timeline.ts";
import { type Draft, WEIGHT } from "./draft.ts";
import { explainMiss } from "./explain-miss.ts";
import { findWorstProbe, limitText, nameObjective } from "./names.ts";

/** Bounds matter once they are this far apart, as a share of the figure. */
const NOTABLE_SPREAD = 0.2;

type Result = ObjectiveResult<Text>;

export function limitDrafts(
  objectives: readonly Result[],
  collected: Collected,
  evidence: Evidence,
): readonly Draft[] {
  const named = objectives.map((result) => ({
    result,
    name: nameObjective(result.spec, evidence),
  }));
  const namesakes = Map.groupBy(named, ({ name }) => messageText(name));
  return named.map(({ result, name }): Draft => {
    const { spec, verdict, because, remedy, measuredValue } = result;
    const alike = (namesakes.get(messageText(name)) ?? []).map((each) => each.result);
    const figure = describeFigure(result, collected, evidence);
    const sufferer = isService(result) ? findWorstProbe(spec, evidence)?.probe : undefined;
    return {
      kind: isLoss(result) && (measuredValue ?? 0) > 0 ? "loss" : "limit",
      event: `objective ${spec.id}`,
      objective: spec.id,
      subject: alike.length === 1 ? name : say`${name} (${tellApart(result, alike, evidence)})`,
      what: result.fact ?? because,
      figure: isMissedByDamage(result) ? say`${figure}, data damaged` : figure,
      limit: limitText(spec.promise),
      verdict: result.accepted === undefined ? verdict : null,
      ...(sufferer !== undefined && { sufferer }),
      steps: boundWindows(spec, evidence).map(({ stepId }) => stepId),
      weight: weigh(result),
      ...(remedy !== undefined && { ...result.parts, remedy }),
      ...explainMiss(result, collected, evidence),
    };
  });
}

/** Rows of one name are told apart by their fault's number, or else by their objective's id. */
function tellApart(result: Result, alike: readonly Result[], evidence: Evidence): Text {
  const faults = evidence.windows.filter(({ isFault }) => isFault);
  const number = ({ spec }: Result): number => {
    const [only, ...others] = boundWindows(spec, evidence);
    return others.length === 0 ? faults.findIndex(({ stepId }) => stepId === only?.stepId) + 1 : 0;
  };
  const numbers = alike.map(number);
  const isEnough = !numbers.includes(0) && new Set(numbers).size === alike.length;
  return isEnough ? say`fault ${number(result)}{@number}` : result.spec.id;
}

function weigh(result: Result): number {
  const used = limitStrain(result);
  if (result.verdict === "inconclusive") return Number(result.remedy !== undefined);
  // The application's outage says more than that of its replicas or the API.
  const nearness = Number(result.subject === undefined && result.spec.promise.kind === "rto");
  if (isService(result))
    return (isOutage(result) ? WEIGHT.outage : WEIGHT.service) + nearness + used;
  return (isLoss(result) ? WEIGHT.loss : WEIGHT.other) + used;
}

/** Damaged data misses a loss limit even if the loss is within it. */
function isMissedByDamage(result: Result): boolean {
  return result.verdict === "missed" && isLoss(result) && limitUsage(result) <= 1;
}

function describeFigure(result: Result, collected: Collected, evidence: Evidence): Text {
  const { spec, verdict, measured, measuredValue, unseen } = result;
  // A figure beside its limit would read as a verdict.
  if (
    verdict === "inconclusive" &&
    !isLoss(result) &&
    objectiveWindow(spec, evidence.windows)?.isIncomplete === true
  )
    return say`void: step failed`;
  const { promise } = spec;
  if (measuredValue === null) return describeUnsteady(result, collected, evidence) ?? measured;
  if (unseen === true) return say`none seen (≤ ${formatDuration(measuredValue)})`;
  const isRoundedToLimit = messageText(measured) === messageText(limitText(promise));
  if (verdict === "missed" && isRoundedToLimit && !isLoss(result))
    return say`just over ${measured}`;
  if (promise.kind === "rpo-time")
    return measuredValue === 0 ? say`none` : say`${measured} of writes`;
  return describeBounds(result, collected, evidence) ?? measured;
}

/** The outage that was seen, if the service came back too briefly for a verdict. */
function describeUnsteady(
  { spec, verdict }: Result,
  collected: Collected,
  evidence: Evidence,
): Text | null {
  if (verdict !== "inconclusive" || !isServiceRto(spec)) return null;
  const window = boundWindows(spec, evidence).find(
    (each) => findRecovery("serviceRestored", each, spec.probes, evidence).status === "notHeld",
  );
  const { timelines } = pickTimelines(evidence, spec.probes);
  const [only, ...others] = window ? traceProbes(timelines, window, collected, evidence) : [];
  return only === undefined || others.length > 0
    ? null
    : say`${formatDuration(only.durationMs)}, not yet steady`;
}

/** Null unless the bounds of a recovery time are far enough apart to matter. */
function describeBounds(
  { spec, measuredValue }: Result,
  collected: Collected,
  evidence: Evidence,
): Text | null {
  const { promise } = spec;
  if (promise.kind !== "rto" || measuredValue === null) return null;
  for (const window of boundWindows(spec, evidence)) {
    const { bounds, longest } = findRecovery(promise.of, window, spec.probes, evidence);
    if (bounds?.valueMs !== measuredValue) continue;
    const { lowMs, highMs } = bounds;
    const isUndecided = lowMs <= promise.limitMs && promise.limitMs < highMs;
    if (!isUndecided && !(isWidened(bounds) && highMs - lowMs > NOTABLE_SPREAD * measuredValue))
      break;
    const fromMs = window.faultAtMs + (longest?.afterFaultMs ?? 0);
    const why = explainSpread(
      { fromMs, toMs: fromMs + highMs },
      pickTimelines(evidence, spec.probes).timelines,
      collected,
    );
    return say`${formatDuration(measuredValue)} (${formatDuration(lowMs)} to ${formatDuration(highMs)}: ${why})`;
  }
  return null;
}

function explainSpread(
  { fromMs, toMs }: Span,
  timelines: readonly Timeline[],
  { stalls }: Collected,
): Text {
  if (timelines.every(({ unsampled }) => overlapMs(unsampled, fromMs, toMs) === 0))
    return say`coarse sampling`;
  const stall = stalls.find((each) => each.fromMs < toMs && each.toMs > fromMs);
  if (stall === undefined || runnerTimelines(timelines).length === 0) return say`samples missing`;
  return stall.by === "relay" ? say`relay stalled` : say`runner stalled`;
}
