// Finds each step's recoveries, and gives each fault its window: the part of the run in which
// outages are attributed to it.

import { RECOVERY_KINDS, type RecoveryKind } from "../../core/fields.ts";
import { isServiceRto } from "../../core/objective.ts";
import { isLastingChange, type Op, opFacts } from "../../core/operations/index.ts";
import { undoneByTimerAt } from "../../core/records/fired-timer.ts";
import type { Recovery, StepResult } from "../../core/records/record.ts";
import { recordedProblem, recordedText } from "../../core/records/recorded.ts";
import { measuresCluster } from "../../core/records/run-started.ts";
import { say, type Text } from "../../text/say.ts";
import { listInterventions } from "../credit/list-interventions.ts";
import { findRepair } from "../credit/team-repair.ts";
import { applicationTimelines, findMeasurer } from "../layers.ts";
import { boundWindows } from "../objectives.ts";
import { type Evidence, type FaultWindow, findRecovery } from "../recovery.ts";
import { discardApiFailures, findApiOutages } from "../samples/api-detour.ts";
import { trustedSeries } from "../samples/trusted-series.ts";
import { discardUnreadPods } from "../samples/unread-pods.ts";
import { anySeries, type Series } from "../series.ts";
import { makeTimeline, type Timeline } from "../timeline.ts";
import type { Collected, StepFacts } from "./collect.ts";
import { discardRelayed } from "./relay.ts";

export interface MeasuredRun {
  readonly evidence: Evidence;
  /** All rows; a probe's "any" row precedes its endpoints. */
  readonly rows: readonly Timeline[];
}

/** Turns samples into timelines and steps into fault windows. */
export function measureRun(collected: Collected): MeasuredRun {
  const timelines = new Map<string, Timeline>();
  const rows: Timeline[] = [];
  const windows = faultWindows(collected);
  const trusted = collected.series.map((series) =>
    trustedSeries(discardUnreadPods(discardRelayed(series, collected)), collected, windows),
  );
  const byProbe = new Map(
    [...Map.groupBy(trusted, ({ probe }) => probe)].map(([probe, own]) => [
      probe,
      probeRows(own, collected),
    ]),
  );
  const apiOutages = findApiOutages(
    [...byProbe.values()].flatMap(([combined]) => combined ?? []),
    windows,
  );
  for (const [probe, taken] of byProbe) {
    const isDetour = collected.rows.some((row) => row.probe === probe && row.throughApi === true);
    const own = isDetour
      ? taken.map(({ series }) =>
          makeTimeline(discardApiFailures(series, apiOutages), collected.stalls),
        )
      : taken;
    if (own[0] !== undefined) timelines.set(probe, own[0]);
    rows.push(...own);
  }
  const rollbackAtMs = findRollbackTime(collected) ?? Infinity;
  const { placed, skipped, observed, alarms, endMs, run } = collected;
  return {
    evidence: {
      windows,
      timelines,
      placed,
      skipped,
      observed: observed.filter(({ atMs }) => atMs < rollbackAtMs),
      alarms,
      intactAtEnd: finalDataCheck(collected),
      recoveredForMs: run.rules.recoveredForMs,
      rules: run.rules,
      endMs,
    },
    rows,
  };
}

/** The "any" row first, where a probe has several endpoints. */
function probeRows(endpoints: readonly Series[], { stalls }: Collected): readonly Timeline[] {
  const any = endpoints.length > 1 ? anySeries(endpoints) : null;
  return [...(any === null ? [] : [any]), ...endpoints].map((series) =>
    makeTimeline(series, stalls),
  );
}

function finalDataCheck({ data, dataAtMs, plan }: Collected): Evidence["intactAtEnd"] {
  if (
    data === null ||
    !data.complete ||
    data.wentBackwards ||
    data.mismatched > 0 ||
    !data.hashesAgree
  )
    return null;
  // On Kubernetes, verifying the data also covers the API servers' caches.
  return {
    atMs: dataAtMs,
    acked: data.acked,
    lost: data.lost,
    isAll: plan?.target.components === undefined,
  };
}

/**
 * Start time of a drill's operations; taken from the first act if the runner died before recording
 * it.
 */
export function injectionTime(step: StepFacts): number | null {
  return step.injectedAtMs ?? step.acts.find(({ phase }) => phase === "break")?.startedAtMs ?? null;
}

/**
 * Start time of the fault; null for a step that broke nothing, such as one that takes a snapshot.
 */
function faultTime(step: StepFacts, collected: Collected): number | null {
  return breaks(step, collected) ? injectionTime(step) : null;
}

function faultOps(step: StepFacts): readonly Op[] {
  return (
    step.intent?.breaks ?? step.acts.filter(({ phase }) => phase === "break").map(({ op }) => op)
  );
}

/** Whether any of the step's operations changes the cluster. */
function breaks(step: StepFacts, { run }: Collected): boolean {
  return (
    run.copyOnly !== true &&
    step.intent?.continues !== true &&
    (step.intent === null || changesCluster(faultOps(step), step.intent.victims))
  );
}

export function changesCluster(ops: readonly Op[], victims: readonly string[]): boolean {
  return ops
    .map((op) => opFacts(op).role)
    .some(
      (role) => role !== "offline" && role !== "wait" && (role !== "prompt" || victims.length > 0),
    );
}

/** Nothing that the team's rollback brings back may count as a recovery. */
function findRollbackTime({ entries }: Collected): number | undefined {
  return entries.find(({ type, data }) => type === "change.rollback" && data.status === "begun")
    ?.atMs;
}

function faultWindows(collected: Collected): readonly FaultWindow[] {
  const injected = collected.steps
    .flatMap((step) => {
      const atMs = injectionTime(step);
      return atMs === null ? [] : [{ step, atMs }];
    })
    .toSorted((a, b) => a.atMs - b.atMs);
  // Undoing a completed procedure causes a second outage, which must not count against its
  // recovery.
  const reopened = collected.steps.flatMap(({ reopenedAtMs }) =>
    reopenedAtMs === null ? [] : [reopenedAtMs],
  );
  const rollbackAtMs = findRollbackTime(collected);
  const interventions = listInterventions(collected);
  return injected.map(({ step, atMs }, index) => {
    const next =
      injected.slice(index + 1).find((later) => breaks(later.step, collected))?.atMs ??
      Number.POSITIVE_INFINITY;
    const buildUpAtMs = step.acts.find(({ phase }) => phase === "break")?.startedAtMs ?? atMs;
    const untilMs = Math.min(
      next,
      rollbackAtMs ?? next,
      ...reopened.filter((reopenedAtMs) => reopenedAtMs > atMs),
    );
    return {
      stepId: step.id,
      stepName: resolveStepName(step, collected),
      victims: stepVictims(step, collected),
      faultAtMs: atMs,
      ...(buildUpAtMs < atMs && { buildUpAtMs }),
      untilMs,
      ...(untilMs === rollbackAtMs && { endsAtRollback: true }),
      interventions: interventions.filter((each) => each.atMs >= atMs && each.atMs < untilMs),
      takesPods: step.intent?.reach !== undefined,
      isFault: breaks(step, collected),
      breaks: faultOps(step),
      leader:
        collected.sightings.findLast(
          ({ of, holder, atMs: seenAtMs }) => of === "etcd" && holder !== null && seenAtMs <= atMs,
        )?.holder ?? null,
      members: collected.plan?.target.members.length ?? 0,
      ...describeCourse(step),
      ...repairTimes(step, collected),
    };
  });
}

function describeCourse({
  intent,
  effect,
  endedEarly,
}: Collected["steps"][number]): Pick<
  FaultWindow,
  "goal" | "stays" | "effectProved" | "isIncomplete" | "endedEarly"
> {
  const isHealed = endedEarly?.expected === true;
  return {
    ...(intent?.goal && !isHealed && { goal: intent.goal }),
    ...(isLastingChange(intent?.breaks) && { stays: true }),
    effectProved: effect?.proved === true,
    ...(effect?.failed === true && { isIncomplete: true }),
    ...(endedEarly !== undefined && !isHealed && { endedEarly: true }),
  };
}

function repairTimes(
  step: StepFacts,
  collected: Collected,
): Pick<FaultWindow, "heldUntilMs" | "repairsAtMs"> {
  const healedAtMs = step.endedEarly?.expected === true ? step.endedEarly.atMs : null;
  const runbook = findRepair(collected.repairs, step.id);
  const undoAtMs = findUndoStep(step, collected)?.undone?.startedAtMs ?? null;
  // After a runbook has repaired the fault, the undo only tidies up.
  const isTidying = runbook?.healthyAtMs != null && runbook.repairFromMs !== null;
  const repairs = [
    healedAtMs,
    step.recoverStartedAtMs,
    runbook?.repairFromMs ?? null,
    isTidying ? null : undoAtMs,
  ];
  return {
    ...(runbook !== undefined && {
      heldUntilMs: runbook.healthyAtMs ?? undoAtMs ?? collected.endMs,
    }),
    repairsAtMs: repairs.filter((repairAtMs) => repairAtMs !== null).toSorted((x, y) => x - y),
  };
}

/**
 * The step that holds this step's `step.undone`: itself, or the method's undo step that names it.
 */
export function findUndoStep(step: StepFacts, collected: Collected): StepFacts | undefined {
  if (step.undone !== null) return step;
  const name = resolveStepName(step, collected);
  const planned = collected.plan?.steps.find(({ undoes }) => undoes === name && name !== "");
  return collected.steps.find(({ id, undone }) => id === planned?.id && undone !== null);
}

export function resolveStepName(step: StepFacts, collected: Collected): string {
  return (
    step.started?.name ?? step.intent?.name ?? findPlannedStep(step, collected)?.name ?? step.id
  );
}

/** Results of all started steps, in order, with their recoveries. */
export function foldSteps(collected: Collected, evidence: Evidence): readonly StepResult<Text>[] {
  // Redundancy and the data check apply only to etcd and Kubernetes.
  const kinds = measuresCluster(collected.run)
    ? RECOVERY_KINDS
    : (["serviceRestored", "normalRestored"] as const);
  return collected.steps.map((step) => {
    const window = evidence.windows.find(({ stepId }) => stepId === step.id);
    const undone = findUndoStep(step, collected)?.undone ?? null;
    const endedEarlyAtMs = step.endedEarly?.atMs ?? timerUndoTime(step, collected);
    return {
      ...identifyStep(step, collected),
      startedAtMs: startTime(step),
      endedAtMs: step.finished?.atMs ?? null,
      faultAtMs: faultTime(step, collected),
      repairStartedAtMs: window?.repairsAtMs[0] ?? undone?.startedAtMs ?? null,
      repairedAtMs: repairedTime(step, undone, collected),
      ...(endedEarlyAtMs !== null && { endedEarlyAtMs }),
      ...(step.endedEarly?.expected === true && { healed: true }),
      effect: step.effect,
      undo:
        undone === null
          ? null
          : { verified: undone.verified, because: recordedText(undone.because, undone.message) },
      acts: step.acts,
      recoveries:
        window === undefined || !window.isFault
          ? []
          : listRecoveries(kinds, window, collected, evidence),
      problem: step.finished && recordedProblem(step.finished),
    };
  });
}

/**
 * When a dead runner's timer ended the fault, by its holder's clock. Without it, late samples would
 * seem to show a recovery under the fault.
 */
export function timerUndoTime(step: StepFacts, collected: Collected): number | null {
  if (collected.seriesWithLate === undefined || step.undone === null) return null;
  const at = undoneByTimerAt(collected.notes, resolveStepName(step, collected));
  if (at === null) return null;
  const atMs = Date.parse(at) - Date.parse(collected.startedAt);
  return atMs > (injectionTime(step) ?? Infinity) && atMs < step.undone.atMs ? atMs : null;
}

function identifyStep(
  step: StepFacts,
  collected: Collected,
): Pick<StepResult, "id" | "name" | "kind" | "drill" | "victims" | "goal" | "stays" | "reach"> {
  const planned = findPlannedStep(step, collected);
  return {
    id: step.id,
    name: resolveStepName(step, collected),
    kind: step.started?.kind ?? planned?.kind ?? "drill",
    drill: step.started?.drill ?? step.intent?.drill ?? planned?.drill ?? null,
    victims: stepVictims(step, collected),
    ...(step.intent?.goal && { goal: step.intent.goal }),
    ...(isLastingChange(step.intent?.breaks) && { stays: true }),
    ...(step.intent?.reach !== undefined && { reach: step.intent.reach }),
  };
}

function startTime(step: StepFacts): number {
  return step.started?.atMs ?? injectionTime(step) ?? step.acts[0]?.startedAtMs ?? 0;
}

function repairedTime(
  step: StepFacts,
  undone: StepFacts["undone"],
  { repairs }: Collected,
): number | null {
  if (isLastingChange(step.intent?.breaks)) {
    const last = step.acts.findLast(({ phase }) => phase === "break");
    return last === undefined ? null : last.startedAtMs + last.tookMs;
  }
  if (step.settledAtMs !== null) return step.settledAtMs;
  if (undone?.verified !== true) return null;
  // A runbook works around a lost site, which stays cut off until the undo.
  if (step.intent?.siteEffect?.cuts !== undefined) return undone.atMs;
  const runbook = findRepair(repairs, step.id);
  const byRunbookAtMs = runbook?.repairFromMs == null ? null : runbook.healthyAtMs;
  return byRunbookAtMs ?? undone.atMs;
}

/** The checks at the end can hold although a probe is still down. That is not back to normal. */
function listRecoveries(
  kinds: readonly RecoveryKind[],
  window: FaultWindow,
  collected: Collected,
  evidence: Evidence,
): readonly Recovery<Text>[] {
  const probes = serviceProbes(window, collected, evidence);
  const { subject } = findMeasurer(window, probes, evidence);
  const found = kinds.map((kind) => findRecovery(kind, window, probes, evidence));
  const isDown = found.some(
    ({ recovery, status }) => recovery.kind === "serviceRestored" && status === "notRestored",
  );
  return found.map(({ recovery }) => {
    if (recovery.kind === "serviceRestored" && subject !== undefined)
      return { ...recovery, subject };
    if (
      (collected.aborted === null && Number.isFinite(window.untilMs)) ||
      !isDown ||
      recovery.kind !== "normalRestored" ||
      recovery.measured === null
    )
      return recovery;
    const why =
      collected.aborted === null
        ? say`the checks after the undo passed, but a probe was still down`
        : say`the checks after the undo passed, but the run was stopped before a probe saw the service return`;
    return { kind: recovery.kind, neverLost: false, measured: null, sinceRepairMs: null, why };
  });
}

/**
 * Probes that measure service after this fault: the application's, or else those of its objectives.
 * Empty means all client-facing probes.
 */
export function serviceProbes(
  window: FaultWindow,
  collected: Collected,
  evidence: Evidence,
): readonly string[] {
  const application = applicationTimelines(evidence);
  if (application.length > 0) return application.map(({ series }) => series.probe);
  const bound = collected.objectives.filter(
    (spec) => isServiceRto(spec) && boundWindows(spec, evidence).includes(window),
  );
  return bound.some(({ probes }) => probes.length === 0)
    ? []
    : [...new Set(bound.flatMap(({ probes }) => probes))];
}

function stepVictims(step: StepFacts, collected: Collected): readonly string[] {
  return step.intent?.victims ?? findPlannedStep(step, collected)?.victims ?? [];
}

function findPlannedStep(
  step: StepFacts,
  collected: Collected,
): NonNullable<Collected["plan"]>["steps"][number] | undefined {
  return collected.plan?.steps.find(({ id }) => id === step.id);
}

/** Whether the procedure of one of these steps restores a snapshot. */
export function restoresSnapshot(steps: Collected["steps"]): boolean {
  return steps.some(({ intent }) =>
    intent?.recovers.some((op) => opFacts(op).snapshot === "restored"),
  );
}
