// A clock for each time limit that can fail or stop the run. They only guide people: the report
// judges.
import type { ObjectiveSpec } from "../../../core/objective.ts";
import { ALARM_STAGES } from "../../../core/records/alarm.ts";
import { declaredProbe } from "../../../core/records/customers.ts";
import { type DetectionThreshold, REACHED_TEXT } from "../../../measure/detection.ts";
import { isAbout, isClientProbe } from "../../../measure/recovery.ts";
import { type Markup, markup } from "../../../report/html/markup.ts";
import { recoveryName } from "../../../report/terms.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { formatDuration, parseDuration } from "../../../util/duration.ts";
import { ownField } from "../../../util/json.ts";
import type { RunbookStarted } from "../../runbooks/core/records/runbook.ts";
import { findOpenDoubt } from "../../runbooks/measure/credit.ts";
import { collectRunbooks } from "../../runbooks/measure/facts.ts";
import { probeNames } from "./names.ts";
import {
  type EventOf,
  findEvents,
  isConcealed,
  type LiveRun,
  openRunbook,
  openStage,
} from "./run.ts";
import { activeFaults, allFaults } from "./status.ts";

type Fault = EventOf<"step.intent">;

/** Formats a duration as "4:05", or "1:04:05". */
export function stopwatch(ms: number): string {
  return new Date(Math.max(0, ms))
    .toISOString()
    .slice(11, 19)
    .replace(/^(00:)?0?/, "");
}

export function drawClocks(run: LiveRun, nowMs: number): Markup {
  const [runbook, stage, [fault]] = [openRunbook(run), openStage(run), activeFaults(run)];
  const doubt = findOpenDoubt(collectRunbooks(run.events))?.data;
  const main = [
    fault !== undefined && clock(say`Since the fault`, nowMs - faultTime(run, fault)),
    objectiveClocks(run, nowMs),
    runbook === undefined ? undoClocks(run, nowMs) : runbookClocks(run, runbook, nowMs),
    stepClocks(run, nowMs),
    rebuildClocks(run, nowMs),
    doubt !== undefined && clock(say`Time left to answer`, doubt.untilMs - nowMs),
  ];
  const minor = [
    stage !== undefined && clock(say`This step`, nowMs - stage.atMs),
    clock(say`Running for`, nowMs, run.started.stops?.maxDurationMs),
    outageClocks(run),
  ];
  return markup`<dl class="clocks">${main}</dl><dl class="clocks minor">${minor}</dl>`;
}

function clock(label: Text, ms: number, limitMs?: number, format = stopwatch): Markup {
  const isLate = ms > (limitMs ?? Infinity);
  const limit = formatDuration(limitMs ?? 0);
  const against =
    limitMs !== undefined &&
    markup` <span>${isLate ? say`over the limit of ${limit}` : say`limit ${limit}`}</span>`;
  return markup`<div><dt>${label}</dt><dd class="${isLate && "missed"}"><b>${format(ms)}</b>${against}</dd></div>`;
}

function faultTime(run: LiveRun, { data, atMs }: Fault): number {
  return findEvents(run, "step.injected", data.step)[0]?.data.faultAtMs ?? atMs;
}

/** No ids means every probe that acts as a client. */
function pickProbes(run: LiveRun, ids: readonly string[]): ReturnType<LiveRun["probes"]> {
  return run
    .probes()
    .filter(({ row }) =>
      ids.length === 0 ? isClientProbe(row.type) : ids.includes(declaredProbe(row.probe)),
    );
}

function downTime(run: LiveRun, ids: readonly string[]): number {
  return Math.max(0, ...pickProbes(run, ids).map(({ downMs }) => downMs));
}

function labelProbes(run: LiveRun, label: Text, ids: readonly string[]): Text {
  if (isConcealed(run) || ids.length === 0) return label;
  const names = probeNames(run);
  const subjects = ids.map((id) => names.get(id) ?? id);
  return say`${label} (${abbreviateList(subjects, 1)})`;
}

/** The fault that an objective is timing now: the newest, or an earlier one that is still in. */
function findTimedFault(run: LiveRun, { step }: ObjectiveSpec): Fault | undefined {
  const faults = allFaults(run);
  const current = [...activeFaults(run), ...faults.slice(-1)];
  return current.find(({ data }) => step === null || data.name === step);
}

function objectiveClocks(run: LiveRun, nowMs: number): readonly Markup[] {
  return run.started.objectives.flatMap((objective) => {
    const { promise, probes } = objective;
    const fault = findTimedFault(run, objective);
    if (fault === undefined) return [];
    if (promise.kind === "detection") return alarmClock(run, promise, fault, nowMs);
    if (promise.kind !== "rto") return [];
    if (promise.of === "serviceRestored") {
      // An outage that has ended belongs to the latest fault.
      const endedMs = fault === allFaults(run).at(-1) ? run.longestMs(probes) : 0;
      const downMs = downTime(run, probes);
      const label = labelProbes(run, say`Outage`, probes);
      return endedMs > downMs
        ? clock(label, endedMs, promise.limitMs, formatDuration)
        : clock(label, downMs, promise.limitMs);
    }
    const last = findEvents(run, "observed").findLast(
      ({ seq, data }) => seq > fault.seq && isAbout(promise.of, data),
    );
    const seen = last?.data.ok === true ? last : undefined;
    const name = recoveryName({ kind: promise.of });
    return clock(
      seen === undefined ? say`${name}: not yet` : name,
      (seen?.data.atMs ?? nowMs) - faultTime(run, fault),
      promise.limitMs,
    );
  });
}

function alarmClock(
  run: LiveRun,
  { alert, of, limitMs }: DetectionThreshold,
  fault: Fault,
  nowMs: number,
): Markup {
  const reached = new Set<string>(ALARM_STAGES.slice(ALARM_STAGES.indexOf(of)));
  const seen = findEvents(run, "alarm.seen").find(
    ({ seq, data }) => seq > fault.seq && data.alert === alert && reached.has(data.stage),
  );
  const name = REACHED_TEXT[of](isConcealed(run) ? "…" : alert);
  return clock(
    seen === undefined ? say`${name}: not yet` : name,
    (seen?.data.atMs ?? nowMs) - faultTime(run, fault),
    limitMs,
  );
}

function runbookClocks(run: LiveRun, runbook: RunbookStarted, nowMs: number): readonly Markup[] {
  const { step, steps, netAtMs, limitMs, healthyWithinMs } = runbook;
  const clocks = [
    clock(say`Time on the runbook`, nowMs - (netAtMs - limitMs), limitMs),
    clock(say`Safety net fires in`, netAtMs - nowMs),
  ];
  if (healthyWithinMs === undefined) return clocks;
  const last = findEvents(run, "runbook.answered", step).find(
    ({ data }) => data.stage === steps.length,
  );
  const health = findEvents(run, "runbook.health", step).at(-1);
  const waitedMs = (health?.data.isHealthy === true ? health.atMs : nowMs) - (last?.atMs ?? nowMs);
  return [...clocks, clock(say`From the last step to healthy`, waitedMs, healthyWithinMs)];
}

/** Until the auto-undo timer fires; once nothing is broken, the wait for recovery. */
function undoClocks(run: LiveRun, nowMs: number): readonly Markup[] {
  const timers = activeFaults(run)
    .flatMap(({ data }) => findEvents(run, "deadman.armed", data.step).slice(-1))
    .map(({ atMs, data }) => atMs + data.afterMs);
  if (timers.length > 0) return [clock(say`Auto-undo timer fires in`, Math.min(...timers) - nowMs)];
  const last = run.events.findLast(({ type, data }) =>
    type === "hold"
      ? data.step === "soak"
      : ["step.started", "step.finished", "step.undone", "probes.stopped"].includes(type),
  );
  if (
    allFaults(run).length === 0 ||
    (last?.type !== "step.finished" && last?.type !== "step.undone")
  )
    return [];
  return [clock(say`Waiting for recovery`, nowMs - last.atMs, run.started.rules.recoverWithinMs)];
}

/** The open step's own limit: a check's, or that of a fault that has to heal. */
function stepClocks(run: LiveRun, nowMs: number): readonly Markup[] {
  const started = findEvents(run, "step.started").at(-1);
  if (started === undefined || findEvents(run, "aborted").length > 0) return [];
  const { step, withinMs = [] } = started.data;
  if (findEvents(run, "step.finished", step).length > 0) return [];
  const checked = findEvents(run, "assertion.checked", step);
  const limitMs = withinMs[checked.length] ?? 0;
  if (limitMs > 0)
    return [clock(say`This check`, nowMs - (checked.at(-1) ?? started).atMs, limitMs)];
  const planned = findEvents(run, "plan.resolved")[0]?.data.plan.steps.find(
    ({ id }) => id === step,
  );
  const [proved] = findEvents(run, "effect.checked", step);
  return planned?.heals === true && proved !== undefined
    ? [clock(say`Waiting for the fault to heal`, nowMs - proved.atMs, planned.holdMs)]
    : [];
}

/** A rehearsal's or a rebuild's `within`, which runs on while people follow its runbook. */
function rebuildClocks(run: LiveRun, nowMs: number): readonly Markup[] {
  const steps = findEvents(run, "plan.resolved")[0]?.data.plan.steps ?? [];
  if (run.started.copyOnly !== true && run.started.target.type !== "standalone") return [];
  return steps.flatMap((step) => {
    const within = ownField(step.with, "within");
    const limitMs = typeof within === "string" ? parseDuration(within) : undefined;
    const [begun] = findEvents(run, "step.intent", step.id);
    if (
      limitMs === undefined ||
      begun === undefined ||
      findEvents(run, "effect.checked", step.id).length > 0
    )
      return [];
    return clock(say`Time on the restore`, nowMs - begun.atMs, limitMs);
  });
}

/** Outages that stop the run, and those that the playbook accepts only for a time. */
function outageClocks(run: LiveRun): readonly Markup[] {
  const { stops, accept = [] } = run.started;
  const draw = (label: Text, probe: string, limitMs: number): Markup =>
    clock(labelProbes(run, label, [probe]), downTime(run, [probe]), limitMs);
  const fault = allFaults(run).at(-1)?.data.name;
  return [
    ...(stops?.stopWhen ?? []).map(({ probe, downForMs }) =>
      draw(say`Outage that stops the run`, probe, downForMs),
    ),
    ...accept.flatMap(({ probe, upToMs, step = fault }) =>
      probe === undefined || upToMs === undefined || step !== fault
        ? []
        : draw(say`Accepted outage`, probe, upToMs),
    ),
  ];
}
