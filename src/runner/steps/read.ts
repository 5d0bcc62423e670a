// Reads the cluster before a fault, and works out the operations and their undo. Changes nothing.

import {
  type BoundDrill,
  type Drill,
  planVictims,
  type ReadContext,
  type StepPlan,
} from "../../core/drill.ts";
import { isHandedOver } from "../../core/ending-step.ts";
import type { Op } from "../../core/operations/index.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { DrillStep } from "../../core/playbook.ts";
import type { StepIntent } from "../../core/records/event.ts";
import { watchingProbes } from "../../core/records/reach.ts";
import { recordField } from "../../core/records/recorded.ts";
import { identifyStopped, isPutBack } from "../../core/target/needless-stops.ts";
import type { Target } from "../../core/target/target.ts";
import { say, type Text } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import type { ActContext } from "../acts.ts";
import { actOn } from "../acts.ts";
import { adaptPlan, bindStep, requireDrill } from "../plan/bind-step.ts";
import { resolveGoal } from "../plan/goal.ts";
import { readReach } from "../plan/reach.ts";
import { readContext } from "../plan/read-context.ts";
import { slowChecksMs } from "../plan/slow-checks.ts";
import { stepDeadline } from "../plan/step-deadline.ts";
import { stepIds } from "../plan/step-ids.ts";
import { retryUntilPicked } from "../recheck.ts";
import type { StepContext, Turn } from "./context.ts";
import { readEvictions } from "./evictions.ts";
import { siteContext } from "./site-context.ts";

export interface PreparedStep extends Turn<DrillStep> {
  readonly id: string;
  readonly drill: Drill;
  readonly bound: BoundDrill;
  readonly planned: StepPlan;
  readonly intent: StepIntent;
  /** Performs operations on the step's target. */
  readonly actor: ActContext;
  /** Reads the part of the cluster that the fault should change. */
  readonly fingerprint: (signal: AbortSignal) => Promise<Json>;
  /** The fingerprint before the fault. */
  readonly before: Json;
}

export async function readPriorState(
  context: StepContext,
  turn: Turn<DrillStep>,
  signal: AbortSignal,
): Promise<PreparedStep> {
  const { step, index, target } = turn;
  const drill = requireDrill(context.registry, step.drill);
  const bound = bindStep(context.registry, step);
  const watched = watchingProbes(context.playbook.probes);
  const contextFor = (seen: Target): ReadContext => ({
    ...readContext(seen, context.runId, index, context.seed, context.outputs, signal),
    watched,
    settable: Object.keys(context.playbook.parameters),
    site: siteContext(context.playbook, context.target, step.site, context.siteObserver),
  });
  const reading = contextFor(target);
  const state = await retryUntilPicked(
    target,
    (patient) => bound.prepare(contextFor(patient)),
    signal,
  );
  const planned = adaptPlan(bound.plan(state), context.playbook, index, target);
  const victims = planVictims(planned);
  noteOtherVictims(context, index, step.name, victims);
  for (const warning of planned.warnings ?? [])
    context.journal.append({
      type: "note",
      data: { kind: "warning", ...recordField("text", warning) },
    });
  const reach = await readReach(target, context.playbook.probes, planned, signal);
  const evictions = await readEvictions(target, context.playbook.probes, planned, signal);
  const before = await retryUntilPicked(
    target,
    (patient) => bound.fingerprint(contextFor(patient), state),
    signal,
  );
  const resolved = { ...turn, drill, bound, planned };
  const fixed = await readFixedFacts(target, planned.undo, signal);
  const read = { state, victims, reach, evictions, before, fixed };
  const intent = buildIntent(context, resolved, read);
  return {
    ...resolved,
    id: intent.step,
    intent,
    actor: actOn(context, target),
    fingerprint: (within) => bound.fingerprint({ ...reading, signal: within }, state),
    before,
  };
}

type ResolvedStep = Pick<PreparedStep, "step" | "index" | "drill" | "bound" | "planned">;

interface Reading extends Pick<StepIntent, "state" | "victims"> {
  readonly reach: StepIntent["reach"];
  readonly evictions: StepIntent["evictions"];
  readonly before: Json;
  readonly fixed: StepIntent["fixed"];
}

async function readFixedFacts(
  target: Target,
  undo: readonly Op[],
  signal: AbortSignal,
): Promise<StepIntent["fixed"]> {
  const { apiPorts } = target;
  const view = undo.some(isPutBack)
    ? await retryRead(() => target.readState(signal), signal)
    : null;
  if (undo.length === 0 || (apiPorts === undefined && view === null)) return undefined;
  return {
    ...(apiPorts !== undefined && { apiPorts }),
    ...(view !== null && { processes: identifyStopped(undo, view) }),
  };
}

function buildIntent(
  context: StepContext,
  { step, index, drill, bound, planned }: ResolvedStep,
  { state, victims, reach, evictions, before, fixed }: Reading,
): StepIntent {
  const { id, tag } = stepIds(context.runId, index);
  const approved = context.plan.steps[index];
  // The guards held this figure against auto-repair. Other steps may meet more data than planned.
  const guardedMs = approved?.nodesSilent?.[0] === undefined ? undefined : approved.deadlineMs;
  const deadlineMs =
    guardedMs ??
    stepDeadline(context.playbook, index, drill, planned) +
      slowChecksMs(context.playbook, context.registry, index);
  const goal = resolveGoal(
    step,
    bound.goal,
    [...victims, ...context.open.flatMap((other) => other.victims)],
    context.plan.target,
  );
  return {
    step: id,
    name: step.name,
    drill: step.drill,
    tag,
    victims,
    ...(step.site !== undefined && { site: step.site }),
    ...(bound.siteEffect && { siteEffect: bound.siteEffect }),
    ...(context.observer?.continuesOutage() === true && { continues: true }),
    ...(goal && { goal }),
    ...(reach !== undefined && { reach }),
    ...(evictions !== undefined && { evictions }),
    state,
    ...planRecheck(context, { step, index, drill, planned }, before),
    ...(fixed !== undefined && { fixed }),
    breaks: planned.breaks,
    recovers: planned.recovers,
    undo: planned.undo,
    ...(planned.noReturn && { noReturn: planned.noReturn }),
    cleanup: planned.cleanup,
    deadlineMs,
    ...(guardedMs !== undefined && { dueAtMs: Math.round(context.journal.nowMs() + guardedMs) }),
    ...(step.rise && { rise: step.rise }),
    ...(step.heals === true && { healsWithinMs: step.holdMs }),
    ...(planned.undoWithinMs === undefined ? {} : { undoWithinMs: planned.undoWithinMs }),
  };
}

/** The data that the undo needs to repeat the proof of the fault. */
function planRecheck(
  { playbook }: StepContext,
  { step, index, drill, planned }: Omit<ResolvedStep, "bound">,
  before: Json,
): Pick<StepIntent, "recheck"> {
  // A runbook may replace a lost member instead of bringing it back.
  const mayStayDown = planned.membersDown.length > 0 && isHandedOver(playbook.method, index);
  if (drill.proves !== "state" || planned.undo.length === 0 || mayStayDown) return {};
  const params = { ...step.with, ...(step.rise && drill.dose?.params(step.rise.doses[0] ?? 0)) };
  return { recheck: { params, before } };
}

function listVictims(victims: readonly string[]): Text {
  return victims.length === 0 ? say`none` : victims.join(", ");
}

function noteOtherVictims(
  context: StepContext,
  index: number,
  name: string,
  victims: readonly string[],
): void {
  const planned = context.plan.steps[index]?.victims ?? [];
  if (planned.join() === victims.join()) return;
  context.journal.append({
    type: "note",
    data: {
      kind: "deviation",
      ...recordField(
        "text",
        say`step "${name}" was planned for ${listVictims(planned)} but now targets ${listVictims(victims)}, because roles changed after planning`,
      ),
    },
  });
}
