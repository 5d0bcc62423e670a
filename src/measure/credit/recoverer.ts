// Says who met an RTO. Firedrill's own undo never counts for a fault that the service has to
// survive.

import { isServiceRto, type ObjectiveSpec } from "../../core/objective.ts";
import { hitsWorker } from "../../core/plan.ts";
import { isEtcdProbe } from "../../core/probe-traits.ts";
import { isCustomerProbe } from "../../core/records/customers.ts";
import type { Remedy } from "../../core/records/finding.ts";
import type { ObjectiveResult } from "../../core/records/record.ts";
import { advisedSentences } from "../../text/advised.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { predictMiss } from "../causes/futile-hold.ts";
import { holdFor } from "../findings/hold-for.ts";
import type { Collected } from "../fold/collect.ts";
import { faultText } from "../fold/fault-text.ts";
import { joinSentences, nameProbes, quotedList } from "../fold/words.ts";
import { traceProbes } from "../impact/interruptions.ts";
import { explainDoubt } from "../judged.ts";
import { describeDown, objectiveWindow } from "../objectives.ts";
import {
  type Evidence,
  type FaultWindow,
  findRecovery,
  pickTimelines,
  type RecoveryFinding,
} from "../recovery.ts";
import { wasFailingAt } from "./interventions.ts";
import { describeUntilUndo } from "./until-undo.ts";

export function nameRecoverer(
  result: ObjectiveResult<Text>,
  collected: Collected,
  evidence: Evidence,
): ObjectiveResult<Text> {
  const { spec, measuredValue, verdict } = result;
  const { promise } = spec;
  const window = objectiveWindow(spec, evidence.windows);
  if (
    promise.kind !== "rto" ||
    measuredValue === null ||
    window?.effectProved !== true ||
    window.endedEarly === true
  )
    return result;
  if (result.unseen === true) return requireLongEnough(result, window, evidence);
  const found = findRecovery(promise.of, window, spec.probes, evidence);
  const { recovery, endedBy } = found;
  if (recovery.by === undefined || recovery.measured === null) return result;
  const named = { ...result, recoveredBy: recovery.by };
  const adding = (credit: Text): ObjectiveResult<Text> => ({ ...named, credit });
  // These two are checks rather than repairs.
  if (promise.of === "dataVerified" || promise.of === "normalRestored") return named;
  // Beside other faults, this would read as a statement about the whole run.
  const isOnlyFault = evidence.windows.filter(({ isFault }) => isFault).length < 2;
  if (endedBy === undefined)
    return isOnlyFault ? adding(say`The system recovered by itself.`) : named;
  if (isDenied(collected, endedBy.atMs)) return result;
  if (endedBy.by === "runbook")
    return adding(creditRunbook(window, endedBy.atMs, recovery.measured.valueMs, found));
  const heldMs = endedBy.atMs - window.faultAtMs;
  const [held, after] = [
    formatDuration(heldMs),
    formatDuration(Math.max(0, recovery.measured.valueMs - heldMs)),
  ];
  if (endedBy.by === "procedure")
    return adding(
      say`Firedrill's recovery procedure began ${held} after the fault, and recovery took another ${after}.`,
    );
  const credit = say`Firedrill undid the fault after ${held}, and recovery took ${after} more.`;
  if (promise.of !== "serviceRestored") return adding(credit);
  const undo = { window, atMs: endedBy.atMs, backMs: recovery.measured.valueMs };
  if (window.goal === "survive") return denySurvival(named, undo, collected, evidence);
  const down = describeDown(spec, window, evidence);
  const until = wordUntilUndo(down, named, window, collected, evidence);
  if (until === null) return adding(credit);
  // A doubt about the figure stays in the sentence.
  const because = verdict === "inconclusive" ? joinSentences(until, result.because) : until;
  return { ...adding(describeUndoStart(undo)), because };
}

interface Undo {
  readonly window: FaultWindow;
  readonly atMs: number;
  /** From the fault to the last recovery. */
  readonly backMs: number;
}

function describeUndoStart({ window, atMs }: Undo): Text {
  return say`The undo began ${formatDuration(atMs - window.faultAtMs)} after ${faultText(window)}.`;
}

/** Judges a fault to survive whose outage only the undo ended. */
function denySurvival(
  result: ObjectiveResult<Text>,
  undo: Undo,
  collected: Collected,
  evidence: Evidence,
): ObjectiveResult<Text> {
  const { spec, verdict, measuredValue } = result;
  const { window, atMs, backMs } = undo;
  const limitMs = "limitMs" in spec.promise ? spec.promise.limitMs : 0;
  const undoBegan = describeUndoStart(undo);
  const probes = listFailing(spec, window, atMs, evidence);
  // Outside etcd, one probe may fail while the service works, as with new connections to the API.
  const down = pickTimelines(evidence, spec.probes).timelines.every(({ series }) =>
    isEtcdProbe(series.type),
  )
    ? describeDown(spec, window, evidence)
    : say`${probes} failed{@probes}`;
  const until = wordUntilUndo(down, result, window, collected, evidence);
  const fact =
    until ?? joinSentences(result.because, say`${probes} recovered for good only after the undo.`);
  // The time is our hold, so it must not enter trends as the service's.
  const { bounds: _bounds, ...rest } = result;
  const undone = {
    ...rest,
    measured:
      until === null
        ? result.measured
        : say`${formatDuration(measuredValue ?? 0)}, ended by the undo`,
    measuredValue: null,
  };
  if (verdict === "missed") return { ...undone, because: fact, credit: undoBegan };
  const calmMs = atMs - window.faultAtMs - backMs;
  const unsure = say`${probes} had been healthy for only ${formatDuration(calmMs)} when Firedrill undid the fault. That is too short to count as a recovery.`;
  const longer = adviseOnHold(window, collected, evidence, limitMs);
  const [seen, { what, advice, remedy }] =
    calmMs > 0
      ? [joinSentences(fact, unsure), longer]
      : [fact, unlessFutile(longer, window, collected, evidence)];
  return {
    ...undone,
    ...explainDoubt({ what: appendNote(seen, what), advice }, remedy),
    because: advisedSentences({ what: appendNote(joinSentences(seen, undoBegan), what), advice }),
  };
}

/** Ends `because` with the sentence that says who ended the outage. */
export function appendCredit({ credit, ...result }: ObjectiveResult<Text>): ObjectiveResult<Text> {
  return credit === undefined
    ? result
    : { ...result, fact: result.because, because: joinSentences(result.because, credit) };
}

/** Null if the undo ended another interruption than the longest, which the objective judges. */
function wordUntilUndo(
  down: Text,
  { spec, measuredValue }: ObjectiveResult<Text>,
  window: FaultWindow,
  collected: Collected,
  evidence: Evidence,
): Text | null {
  const { timelines } = pickTimelines(evidence, spec.probes);
  const judged = traceProbes(timelines, window, collected, evidence).find(
    ({ durationMs }) => durationMs === measuredValue,
  );
  if (judged === undefined || spec.promise.kind !== "rto") return null;
  return describeUntilUndo(down, judged, evidence, spec.promise.limitMs);
}

/** How to get a verdict from the next run. `what` says why the usual way doesn't apply. */
interface NextTry {
  readonly what?: Text;
  readonly advice: Text;
  readonly remedy?: Remedy;
}

function unlessFutile(
  longer: NextTry,
  window: FaultWindow,
  collected: Collected,
  evidence: Evidence,
): NextTry {
  return predictMiss(window, collected, evidence) ?? longer;
}

function appendNote(text: Text, note: Text | undefined): Text {
  return note === undefined ? text : joinSentences(text, note);
}

/** Whether people's answers deny the repair to the runbook that began at this time. */
function isDenied({ repairs }: Collected, atMs: number): boolean {
  return repairs.some((each) => each.repairFromMs === atMs && each.isDenied);
}

/**
 * How to keep the fault in place long enough. The journal has no field that says why a wait for
 * recovery ended.
 */
function adviseOnHold(
  window: FaultWindow,
  { run, plan }: Collected,
  { timelines, rules }: Evidence,
  limitMs: number,
): NextTry {
  const limit = formatDuration(limitMs);
  const step = plan?.steps.find(({ id }) => id === window.stepId);
  const watchesCustomers = [...timelines.values()].some(({ series }) =>
    isCustomerProbe(series.type),
  );
  const isBlind =
    !run.target.disposable && step !== undefined && hitsWorker(step) && !watchesCustomers;
  const longer: Remedy = isBlind
    ? holdFor(window, limitMs + rules.recoveredForMs)
    : { change: "hold", step: window.stepName, value: "until-recovered" };
  if (step?.maxHoldMs === undefined)
    return {
      advice: say`To get a verdict, keep the fault in place for more than ${limit}: set "hold: until-recovered" (--set hold=until-recovered for a shipped playbook) and a long enough deadline.`,
      remedy: longer,
    };
  if (isBlind)
    return {
      what: say`On a real cluster, "hold: until-recovered" keeps a worker down only while a probe measures customer requests.`,
      advice: say`To get a verdict, add such a probe, or set "hold" to more than ${limit}.`,
      remedy: longer,
    };
  return {
    what: say`A guard or deadline ended "hold: until-recovered" early, or the service failed again after it had looked steady.`,
    advice: say`To get a verdict, allow a longer outage, or raise "minHold".`,
    remedy: { change: "nothing" },
  };
}

/** A fault that is undone at once may be over before any request has met it. */
function requireLongEnough(
  result: ObjectiveResult<Text>,
  window: FaultWindow,
  { rules }: Evidence,
): ObjectiveResult<Text> {
  const heldMs = (findSurvivalUndo(window) ?? Infinity) - window.faultAtMs;
  if (!isServiceRto(result.spec) || heldMs >= rules.recoveredForMs) return result;
  const doubt = {
    what: say`The fault was undone after ${formatDuration(heldMs)}, too soon to show anything.`,
    advice: say`Keep the fault in place for at least ${formatDuration(rules.recoveredForMs)}.`,
  };
  return {
    ...result,
    ...explainDoubt(doubt, { change: "hold", step: window.stepName, value: "until-recovered" }),
  };
}

/** When a fault to survive was undone; undefined for any other. */
export function findSurvivalUndo({ goal, interventions }: FaultWindow): number | undefined {
  return goal === "survive" ? interventions.find(({ by }) => by === "undo")?.atMs : undefined;
}

function listFailing(
  { probes }: ObjectiveSpec,
  { faultAtMs }: FaultWindow,
  atMs: number,
  evidence: Evidence,
): Text {
  const failing = pickTimelines(evidence, probes).timelines.filter((timeline) =>
    wasFailingAt(timeline, faultAtMs, atMs),
  );
  return quotedList(nameProbes(failing, evidence));
}

/** A blip during a later runbook doesn't make that the one that ended the judged outage. */
function creditRunbook(
  { faultAtMs, interventions }: FaultWindow,
  lastAtMs: number,
  lastBackMs: number,
  { longest, bounds }: RecoveryFinding,
): Text {
  const judgedEndMs = (longest?.afterFaultMs ?? 0) + (bounds?.valueMs ?? lastBackMs);
  const earlier = interventions.findLast(({ atMs }) => atMs <= faultAtMs + judgedEndMs);
  const [beganMs, backMs] =
    earlier?.by === "runbook" && earlier.atMs < lastAtMs
      ? [earlier.atMs - faultAtMs, judgedEndMs]
      : [lastAtMs - faultAtMs, lastBackMs];
  return say`The team's runbook began ${formatDuration(beganMs)} after the fault, and recovery took another ${formatDuration(Math.max(0, backMs - beganMs))}.`;
}
