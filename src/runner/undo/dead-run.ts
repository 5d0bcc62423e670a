// Assesses what a dead runner left by comparing its journal with the target's current state.

import { opsSchema } from "../../core/operations/index.ts";
import { describeChanges } from "../../core/records/changes.ts";
import type { RunEvent, StepIntent } from "../../core/records/event.ts";
import { firingTime } from "../../core/records/fired-timer.ts";
import { findDirection, openIntents } from "../../core/records/open-intents.ts";
import { describeUnknownStep, listUnknownSteps } from "../../core/records/unknown-steps.ts";
import { harmfulResidue, type Residue, type UndoTimerState } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { featureAftermathChecks } from "../../features/joined/aftermath-checks.ts";
import { salvageJournal } from "../../journal/salvage.ts";
import { changesCluster } from "../../measure/fold/steps.ts";
import { turnOpenRestore } from "../../stored/open-restore.ts";
import { messageText } from "../../text/say.ts";
import type { ActiveRun } from "../state.ts";
import type { Aftermath, SafetyReading } from "./aftermath.ts";
import { undoTimerId } from "./timer.ts";
import { problemMessage, undoProblems } from "./verify-undone.ts";

export interface TargetState {
  readonly view: ClusterView;
  readonly residue: readonly Residue[];
  readonly timers: readonly UndoTimerState[] | null;
}

/** Leftovers that every dead runner has, and that degrade nothing. */
const HOUSEKEEPING: ReadonlySet<string> = new Set([
  "claim",
  "namespace",
  "canaries",
  "filler-keys",
]);

/**
 * Says whether a dead run left the cluster broken. `target` and `reading` are null where they were
 * not checked. An all-clear needs evidence: anything else is "unknown".
 */
export function assessDeadRun(
  run: ActiveRun,
  target: TargetState | null,
  reading: SafetyReading | null = null,
): Aftermath {
  const events = run.isExercise === true ? [] : turnOpenRestore(salvageJournal(run).events);
  if (run.isExercise !== true && events[0]?.type !== "run.started")
    return { state: "unknown", detail: "its journal is missing or damaged" };
  if (
    listIntents(events).some(
      ({ breaks, recovers, undo }) =>
        !opsSchema.safeParse([...breaks, ...recovers, ...undo]).success,
    )
  )
    return { state: "unknown", detail: "another version of Firedrill wrote its journal" };
  const faults = assessOpenFaults(run, events, target);
  const [found] = featureAftermathChecks.flatMap(
    (each) => each.findLasting?.(events, reading) ?? [],
  );
  const lasting =
    found ?? assessUnknownSteps(events) ?? assessChanges(events) ?? assessWithoutUndo(events);
  if (lasting === null) return faults;
  if (faults.state === "nothing-broken") return lasting;
  if (faults.state === "undone-by-timer")
    return { ...lasting, detail: `the timer undid ${faults.detail}, but ${lasting.detail}` };
  return {
    state: faults.state === "broken" ? "broken" : lasting.state,
    detail: `${faults.detail}; ${lasting.detail}`,
  };
}

function assessUnknownSteps(events: readonly RunEvent[]): Aftermath | null {
  const details = listUnknownSteps(events).map((step) => messageText(describeUnknownStep(step)));
  return details.length === 0 ? null : { state: "unknown", detail: details.join("; ") };
}

function assessChanges(events: readonly RunEvent[]): Aftermath | null {
  const details = describeChanges(events).map((text) => messageText(text));
  return details.length === 0
    ? null
    : { state: "unknown", detail: details.join("\n  "), hasNoUndo: true };
}

/**
 * What no open undo stands for: a run's own verdict, a runbook's commands, a killed pod, a
 * completed restore.
 */
function assessWithoutUndo(events: readonly RunEvent[]): Aftermath | null {
  const open = openIntents(events);
  const ended = events.findLast((event) => event.type === "run.finished")?.data;
  if (ended?.leftBroken === true && !open.some(isFault))
    return { state: "unknown", detail: `it ended broken: ${ended.reasons[0] ?? ""}` };
  if (events.some(({ type, data }) => type === "run.started" && data.copyOnly === true))
    return null;
  if (
    events.some(
      ({ type, data }) => type === "observed" && data.what === "normalRestored" && data.ok,
    )
  )
    return null;
  const [unfinished] = featureAftermathChecks.flatMap(
    (each) => each.findUnfinished?.(events) ?? [],
  );
  if (unfinished !== undefined) return unfinished;
  const settled = new Set<string>();
  for (const { type, data } of events) {
    if (type === "step.settled") settled.add(data.step);
    if (type === "step.reopened") settled.delete(data.step);
  }
  const last = listIntents(events).findLast(
    (intent) => settled.has(intent.step) && isFault(intent),
  );
  if (last === undefined) return null;
  return {
    state: "unknown",
    detail: `nothing undoes ${describeIntent(last)}, and the run did not see the steady state return`,
  };
}

function listIntents(events: readonly RunEvent[]): readonly StepIntent[] {
  return events.flatMap(({ type, data }) => (type === "step.intent" ? [data] : []));
}

function isFault({ breaks, recovers, victims }: StepIntent): boolean {
  return changesCluster([...breaks, ...recovers], victims);
}

/** Null if the cluster looks as the step's undo would leave it. */
function assessIntent(
  intent: StepIntent,
  events: readonly RunEvent[],
  { view, residue }: TargetState,
): Aftermath | null {
  const isForward = findDirection(events, intent.step) === "forward";
  const due = (isForward ? intent.noReturn?.finish : undefined) ?? intent.undo;
  const [problem] = undoProblems(due, view, residue);
  const name = describeIntent(intent);
  if (problem !== undefined)
    return { state: "broken", detail: `${name}: ${messageText(problemMessage(problem))}` };
  const detail = `${name} is past its point of no return, and has to be finished`;
  return isForward ? { state: "unknown", detail } : null;
}

function assessOpenFaults(
  run: ActiveRun,
  events: readonly RunEvent[],
  target: TargetState | null,
): Aftermath {
  const open = openIntents(events).filter(
    (intent) => isFault(intent) && intent.siteEffect?.fence === undefined,
  );
  const damage = harmfulResidue(target?.residue ?? []).find(({ kind }) => !HOUSEKEEPING.has(kind));
  if (open.length === 0) {
    const unrecorded = target?.timers?.find(
      ({ id }) =>
        id.startsWith(undoTimerId(run.run, "")) &&
        !listIntents(events).some(({ step }) => id === undoTimerId(run.run, step)),
    );
    const trace = damage?.what ?? (unrecorded && `the auto-undo timer ${unrecorded.id} exists`);
    return trace === undefined
      ? { state: "nothing-broken", detail: "no fault was in place when the runner died" }
      : { state: "unknown", detail: `its journal shows no fault in place, but ${trace}` };
  }
  const names = open.map(describeIntent).join(", ");
  const wasLeft = events.some(({ type }) => type === "run.finished")
    ? `${names} could not be undone`
    : `${names} was in place when the runner died`;
  if (target === null)
    return {
      state: "unknown",
      detail: `${wasLeft}, and the cluster was not checked`,
    };
  const [unended] = open.flatMap((intent) => assessIntent(intent, events, target) ?? []);
  if (unended !== undefined) return unended;
  const aboutTimers =
    target.timers === null
      ? "could not check its auto-undo timer"
      : "no auto-undo timer has undone it";
  const timers = open.map(({ step }) =>
    target.timers?.find(({ id }) => id === undoTimerId(run.run, step)),
  );
  if (damage !== undefined || timers.some((timer) => timer?.state !== "fired"))
    return {
      state: "unknown",
      detail: `${wasLeft}; ${damage?.what ?? aboutTimers}`,
    };
  const firedAt = firingTime(timers.map((timer) => timer?.detail).join(" "));
  return {
    state: "undone-by-timer",
    detail: firedAt === null ? names : `${names}, at ${firedAt.slice(0, 19).replace("T", " ")} UTC`,
  };
}

function describeIntent({ name, victims }: StepIntent): string {
  return victims.length === 0 ? `"${name}"` : `"${name}" (${victims.join(", ")})`;
}
