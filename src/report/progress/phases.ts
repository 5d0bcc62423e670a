// Follows a run through its phases: start, baseline, fault, recovery, undo and verification.

import { isLastingChange } from "../../core/operations/index.ts";
import type { PlannedStep } from "../../core/plan.ts";
import { isRawMeasurement, type RunEvent, type StepIntent } from "../../core/records/event.ts";
import { openIntents } from "../../core/records/open-intents.ts";
import { featureProgressLines } from "../../features/joined/progress-lines.ts";
import { withoutComponents } from "../../measure/fold/fault-text.ts";
import { changesCluster } from "../../measure/fold/steps.ts";
import { storedEnglish } from "../../text/layout.ts";
import { joinNames } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { ProgressLine } from "./line.ts";
import type { ProgressSource } from "./progress-source.ts";

/** A "step" is any that injects no fault, such as a backup's restore, a check or a change. */
export type PhaseKind =
  "start" | "baseline" | "fault" | "step" | "recovery" | "undo" | "verification";

export interface Phases {
  /** Returns the title of the phase that this event begins, or null. */
  readonly event: (event: RunEvent) => Text | null;
  /** Of the current phase. */
  readonly kind: () => PhaseKind;
  /** Null unless the phase's remaining time is known. */
  readonly timeLeft: () => Text | null;
}

type Begun = readonly [kind: PhaseKind, title: Text];

const RECOVERY: Begun = ["recovery", say`Recovery`];
const UNDO: Begun = ["undo", say`Undo{@phase}`];
const VERIFICATION: Begun = ["verification", say`Verification`];

export function followPhases(): Phases {
  let events: RunEvent[] = [];
  let current: Begun | null = null;
  let nowMs = 0;
  let [earliestEndMs, latestEndMs] = [0, 0];
  return {
    event: (event) => {
      const { type, data, atMs } = event;
      nowMs = atMs;
      if (isRawMeasurement(event)) return null;
      if (type === "run.started") events = [];
      events.push(event);
      const begun = findPhase(event, events);
      const isNew = begun !== null && begun !== current;
      if (isNew) [current, earliestEndMs] = [begun, 0];
      if (type === "probes.started") earliestEndMs = atMs + (data.baselineMs ?? 0);
      if (type === "hold") earliestEndMs = atMs + data.plannedMs;
      if (type === "step.injected")
        latestEndMs =
          data.faultAtMs + (listPlanned(events).find(({ id }) => id === data.step)?.maxHoldMs ?? 0);
      return isNew ? begun[1] : null;
    },
    kind: () => current?.[0] ?? "start",
    timeLeft: () => {
      const until = (ms: number): string => formatDuration(Math.ceil((ms - nowMs) / 1000) * 1000);
      if (earliestEndMs > nowMs) return say`at least ${until(earliestEndMs)} left`;
      return current === RECOVERY && latestEndMs > nowMs
        ? say`at most ${until(latestEndMs)} left`
        : null;
    },
  };
}

function listPlanned(events: readonly RunEvent[]): readonly PlannedStep[] {
  return events.find((event) => event.type === "plan.resolved")?.data.plan.steps ?? [];
}

/** Undefined for a step that breaks nothing, such as a snapshot. */
function findFault(events: readonly RunEvent[], step: string): StepIntent | undefined {
  if (events[0]?.type === "run.started" && events[0].data.copyOnly === true) return undefined;
  return events
    .flatMap(({ type, data }) => (type === "step.intent" && data.step === step ? [data] : []))
    .find(
      ({ breaks, victims, continues }) => continues !== true && changesCluster(breaks, victims),
    );
}

function findPhase(event: RunEvent, events: readonly RunEvent[]): Begun | null {
  const { type, data } = event;
  if (type === "run.started")
    return ["start", say`Start: run ${data.run} (seed ${String(data.seed)})`];
  if (type === "probes.started")
    return data.rows.length > 0 ? ["baseline", say`Baseline{@runs}`] : null;
  if (type === "probes.stopped" || (type === "hold" && data.step === "soak")) return VERIFICATION;
  // An undo step may first wait for the recovery.
  if (type === "step.started" && data.kind !== "drill")
    return data.kind === "undo" ? null : ["step", storedEnglish(data.name)];
  if (type === "step.intent") {
    const name = storedEnglish(data.name);
    if (findFault(events, data.step) === undefined) return ["step", name];
    if (isLastingChange(data.breaks)) return ["step", say`Change: ${name}`];
    const victims = withoutComponents(data.victims);
    const what = victims.length === 0 ? name : say`${name} (${joinNames(victims)})`;
    return ["fault", say`${say`Fault`}: ${what}`];
  }
  return findRepairPhase(event, events);
}

function findRepairPhase({ type, data }: RunEvent, events: readonly RunEvent[]): Begun | null {
  if (type === "change.rollback")
    return data.status === "begun" ? ["undo", say`Rollback{@change}`] : VERIFICATION;
  if (type === "act") return data.phase === "undo" && !isLastingChange([data.op]) ? UNDO : null;
  // A procedure recovers before its effect is checked.
  if (type === "step.injected")
    return (findFault(events, data.step)?.recovers.length ?? 0) > 0 ? RECOVERY : null;
  if (type === "effect.checked")
    return data.proved && findFault(events, data.step) !== undefined ? RECOVERY : null;
  if (type !== "step.undone" || !data.verified || openIntents(events).length > 0) return null;
  const begun = events.filter((event) => event.type === "step.started");
  return begun.length === listPlanned(events).length ? VERIFICATION : null;
}

/** Whether people need an event's line without --verbose. Notes say what a run waits for. */
export function isNeeded(event: RunEvent, { kind }: ProgressLine): boolean {
  const { type, data } = event;
  if (type === "guard.checked" && data.guard === "approval") return true;
  if (featureProgressLines.some((source: ProgressSource) => source.isNeeded?.(event) === true))
    return true;
  if (kind === "bad" || ["remark", "alarm.seen", "note"].includes(type)) return true;
  return kind === "warn" && !["observed", "stalled", "data.checked"].includes(type);
}
