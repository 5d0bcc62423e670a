// One finding for each fault, which is its line on the first screen: what broke, for how long, what
// was lost, and who ended it.

import type { SettledHarm } from "../../core/harm.ts";
import { isReplicasProbe } from "../../core/probe-traits.ts";
import type { FaultImpact, Interruption } from "../../core/records/fault-impact.ts";
import { findLead } from "../../core/records/finding.ts";
import type { ObjectiveResult, StepResult } from "../../core/records/record.ts";
import { sentence, storedEnglish } from "../../text/layout.ts";
import { counted, oneOrMany, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { costsQuorum, timeLostQuorum } from "../causes/quorum.ts";
import { describeUndoing, timeAfterRepair } from "../credit/until-undo.ts";
import type { Collected } from "../fold/collect.ts";
import { destroysAllData, faultText } from "../fold/fault-text.ts";
import type { Ending } from "../fold/outcome.ts";
import { restoresSnapshot } from "../fold/steps.ts";
import { joinSentences } from "../fold/words.ts";
import { describeHarmTime, isWatchedHarm, nameWatchedHarm } from "../harms/watched.ts";
import { lossScope } from "../objectives.ts";
import { podsReached } from "../pods-reached.ts";
import { type Evidence, type FaultWindow, pickTimelines } from "../recovery.ts";
import type { Draft } from "./draft.ts";
import { nameProbe } from "./names.ts";

const BY_ITSELF = say`until the system recovered by itself`;

interface FaultedRun {
  readonly collected: Collected;
  readonly evidence: Evidence;
  readonly steps: readonly StepResult<Text>[];
  readonly objectives: readonly ObjectiveResult<Text>[];
  readonly impacts: readonly FaultImpact[];
  readonly harms: readonly SettledHarm<Text>[];
  readonly ending: Ending;
}

/** `ranked` are the run's other findings, whose figures these lines repeat. */
export function faultDrafts(ranked: readonly Draft[], run: FaultedRun): readonly Draft[] {
  const faults = run.evidence.windows.filter(({ isFault }) => isFault);
  const lead = findLead(ranked);
  const leadMs = run.objectives.find(({ spec }) => spec.id === lead?.objective)?.measuredValue;
  return faults.map((window, index): Draft => {
    const all = run.impacts.find(({ step }) => step === window.stepId)?.interruptions ?? [];
    const [first, ...later] = pickOnePerOrdinal(all, listSufferers(ranked, window), leadMs);
    const subject = nameFault(window, faults.length > 1 ? index + 1 : null);
    const sentences = [
      describeFault(subject, window),
      first === undefined ? null : describeQuorum(window, run, lead),
      ...describeWatched(window, run),
      first === undefined ? describeCalm(window, run) : describeFirst(first, window, run),
      describeHelped(first, all, window, run),
      describeLater(later, window, run),
      describeRepair(window, [first, ...later]),
      describeLoss(window, faults, run),
      describeUndo(window, first === undefined ? [] : [first, ...later], run),
    ];
    return {
      kind: "fault",
      subject,
      what: sentences.filter((each) => each !== null).reduce(joinSentences),
      verdict: null,
    };
  });
}

/** The probes behind the table's rows for this fault, that of the headline first. */
function listSufferers(ranked: readonly Draft[], { stepId }: FaultWindow): readonly string[] {
  const lead = findLead(ranked);
  return ranked
    .filter((each) =>
      each.kind === "workload"
        ? each === lead
        : each.verdict !== null && each.steps?.includes(stepId),
    )
    .flatMap(({ sufferer }) => sufferer ?? []);
}

/**
 * One outage reaches several probes. The headline's figure stands for it, or else a row's, or else
 * the service's.
 */
function pickOnePerOrdinal(
  all: readonly Interruption[],
  sufferers: readonly string[],
  leadMs: number | null | undefined,
): readonly Interruption[] {
  const rank = ({ probe, isService, durationMs }: Interruption): number => {
    const index = sufferers.indexOf(probe);
    if (durationMs === leadMs) return index === 0 ? -2 : -1;
    return index >= 0 ? index : sufferers.length + Number(!isService);
  };
  const ranked = all.toSorted((a, b) => rank(a) - rank(b) || b.durationMs - a.durationMs);
  return [...Map.groupBy(ranked, ({ ordinal }) => ordinal).values()]
    .flatMap((same) => same.slice(0, 1))
    .toSorted((a, b) => a.ordinal - b.ordinal);
}

function nameFault({ stays }: FaultWindow, number: number | null): Text {
  if (stays === true) return number === null ? say`Change{@line}` : say`Change ${number}`;
  return number === null ? say`Fault{@line}` : say`Fault ${number}`;
}

function describeFault(subject: Text, window: FaultWindow): Text {
  const step = storedEnglish(window.stepName);
  if (window.isIncomplete === true) return say`${subject}: step "${step}" was not completed.`;
  return window.effectProved
    ? sentence(say`${subject}: ${faultText(window)}`)
    : say`${subject}: the effect of step "${step}" was not confirmed.`;
}

function describeQuorum(
  window: FaultWindow,
  { collected, evidence, steps }: FaultedRun,
  lead: Draft | undefined,
): Text | null {
  // A cluster without data has no quorum to speak of.
  if (!window.effectProved || destroysAllData(window)) return null;
  if (!costsQuorum(window, steps, collected, evidence)) return null;
  // The headline then gives this time.
  const time = lead?.causedBy === "quorum" ? timeLostQuorum(window, collected, evidence) : null;
  return time === null
    ? say`That cost etcd its quorum.`
    : say`That cost etcd its quorum for ${time}.`;
}

function describeWatched({ stepId }: FaultWindow, { harms }: FaultedRun): readonly Text[] {
  return harms
    .filter((harm) => isWatchedHarm(harm) && harm.step === stepId && harm.status !== "fault")
    .map((harm) => {
      const time = describeHarmTime(harm);
      const figure = harm.untilUndo === true ? say`${time}, until the undo` : time;
      return sentence(say`${nameWatchedHarm(harm)}: ${figure}`);
    });
}

function describeCalm(window: FaultWindow, { collected, evidence }: FaultedRun): Text {
  const [pods] = podsReached(collected, [window]).toSorted((a, b) => b.lastedMs - a.lastedMs);
  if (pods !== undefined)
    return say`Outage of ${say`pods on ${pods.node}`}: ${say`${formatDuration(pods.lastedMs)}, ${BY_ITSELF}{@outage}`}.`;
  const isWatched = pickTimelines(evidence, []).timelines.some(
    ({ acksMs }) => (acksMs.at(-1) ?? 0) > window.faultAtMs,
  );
  return isWatched ? say`No probe saw an outage.` : say`No probe measured its effect on clients.`;
}

function describeFirst(first: Interruption, window: FaultWindow, run: FaultedRun): Text {
  const afterMs = first.fromMs - window.faultAtMs;
  const lasted = describeDuration(first, window, run);
  const figure =
    afterMs < 1 ? lasted : say`from ${formatDuration(afterMs)} after the fault, for ${lasted}`;
  // Customers may be served throughout, so this is not called an outage.
  if (isReplicasProbe(run.evidence.timelines.get(first.probe)?.series.type ?? ""))
    return say`Replicas missing: ${figure}.`;
  const outage = say`Outage of ${nameSufferer(first, run)}: ${figure}.`;
  return first.isIntermittent === true
    ? joinSentences(outage, say`Some requests succeeded in that time.`)
    : outage;
}

/** If a part of the service needed help, the line must not give the system all the credit. */
function describeHelped(
  first: Interruption | undefined,
  all: readonly Interruption[],
  window: FaultWindow,
  run: FaultedRun,
): Text | null {
  const helped = all.find(
    ({ isService, ordinal, endedBy }) => isService && ordinal === 1 && endedBy !== "system",
  );
  return first?.endedBy === "system" && helped !== undefined
    ? describeFirst(helped, window, run)
    : null;
}

function describeDuration(each: Interruption, window: FaultWindow, run: FaultedRun): Text {
  return say`${formatDuration(each.durationMs)}, ${describeEnd(each, window, run)}{@outage}`;
}

function describeLater(
  later: readonly Interruption[],
  window: FaultWindow,
  run: FaultedRun,
): Text | null {
  const [longest] = later.toSorted((a, b) => b.durationMs - a.durationMs);
  if (longest === undefined) return null;
  const which =
    later.length === 1
      ? say`A second interruption`
      : say`The longest of ${later.length} later interruptions`;
  const lasted = describeDuration(longest, window, run);
  return say`${which} hit ${nameSufferer(longest, run)} ${formatDuration(longest.fromMs - window.faultAtMs)} after the fault: ${lasted}.`;
}

function nameSufferer({ probe }: Interruption, { evidence }: FaultedRun): Text {
  const series = evidence.timelines.get(probe)?.series;
  return series === undefined ? probe : nameProbe(series, evidence);
}

/** Who ended an interruption, as a clause to follow its duration. */
function describeEnd(
  interruption: Interruption,
  { untilMs, endsAtRollback }: FaultWindow,
  { collected, evidence }: FaultedRun,
): Text {
  const { endedBy, repairStep } = interruption;
  const afterMs = timeAfterRepair(interruption);
  const untilAfter = (act: Text): Text =>
    afterMs > 0
      ? say`until ${formatDuration(afterMs)} after ${act}`
      : say`until just before ${act}`;
  switch (endedBy) {
    case null:
      if (endsAtRollback === true) return say`and not over when the rollback began`;
      return Number.isFinite(untilMs)
        ? say`and not over when the next fault began`
        : say`and not over when the probes stopped`;
    case "system":
      return BY_ITSELF;
    case "undo":
      return untilAfter(
        describeUndoing(evidence.windows.find(({ stepId }) => stepId === repairStep)),
      );
    case "timer":
      return untilAfter(say`Firedrill's auto-undo timer fired`);
    case "unknown":
      return untilAfter(say`something else ended the fault`);
    case "procedure":
      return restoresSnapshot(collected.steps.filter(({ id }) => id === repairStep))
        ? say`ended by Firedrill's restore from a snapshot`
        : say`ended by Firedrill's recovery procedure`;
    case "runbook":
      return say`ended by the team's runbook`;
    case "person":
      return say`ended by a person`;
  }
}

/** The service may be back, or never down, long before the damage is repaired. */
function describeRepair(
  { interventions }: FaultWindow,
  shown: readonly (Interruption | undefined)[],
): Text | null {
  const by = interventions.find((each) => each.by !== "undo")?.by;
  if (by === undefined || shown.some((each) => each !== undefined && each.endedBy !== "system"))
    return null;
  return by === "runbook"
    ? say`The repair was left to the team's runbook.`
    : say`The repair was left to Firedrill's procedure.`;
}

/** Writes are counted over the whole run, so a loss that no fault explains is on the last line. */
function describeLoss(
  window: FaultWindow,
  faults: readonly FaultWindow[],
  { collected, objectives }: FaultedRun,
): Text | null {
  const checks = [collected.data ?? [], collected.ledgers].flat();
  const lost = checks.reduce((sum, each) => sum + each.lost, 0);
  const acked = checks.reduce((sum, each) => sum + each.acked, 0);
  if (lost === 0)
    return acked > 0 && checks.every(({ complete }) => complete)
      ? say`No test write was lost.`
      : null;
  const count = say`${lost} of ${counted(acked, "test write")} ${oneOrMany(lost, "was", "were")} lost`;
  // The table gives the same loss as a time.
  const [timed, ...alike] = objectives.filter(
    ({ spec, measuredValue }) => spec.promise.kind === "rpo-time" && (measuredValue ?? 0) > 0,
  );
  const isTimed = timed !== undefined && alike.length === 0 && checks.length === 1;
  const loss = isTimed ? say`${count} (${say`${timed.measured} of writes`})` : count;
  const [destroyer, ...others] = faults.filter(destroysAllData);
  if (faults.length === 1 || (destroyer !== undefined && others.length === 0))
    return window === (destroyer ?? window) ? sentence(loss) : null;
  return window === faults.at(-1)
    ? sentence(say`${lossScope(faults, lost) ?? ""}, ${loss}{@scope}`)
    : null;
}

/** After bad news, the first question is whether the fault is still in place. */
function describeUndo(
  { stepId }: FaultWindow,
  outages: readonly Interruption[],
  { collected, steps, ending: { outcome, leftBroken, down } }: FaultedRun,
): Text | null {
  const step = steps.find(({ id }) => id === stepId);
  if (leftBroken) return step?.repairedAtMs === null ? say`The fault may still be in place.` : null;
  if ((outcome === "passed" && outages.length > 0) || down.length > 0) return null;
  if (step?.undo?.verified !== true) return null;
  if (outages.some(({ toMs }) => toMs === null) && !collected.undoneLater)
    return say`The fault itself was undone, and that was verified.`;
  return collected.undoneLater && step === steps.findLast(({ faultAtMs }) => faultAtMs !== null)
    ? say`A later process undid it, and verified that.`
    : sentence(say`Undone and verified`);
}
