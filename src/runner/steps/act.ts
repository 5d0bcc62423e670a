// Performs a drill's operations: first its fault, and later its recovery if it rehearses one.

import {
  errorAndAdvice,
  errorReason,
  errorText,
  FiredrillError,
  recodeError,
} from "../../core/errors.ts";
import { listKeeps } from "../../core/no-return.ts";
import { findTeamChange } from "../../core/operations/commands.ts";
import { retryRead } from "../../core/patient-read.ts";
import { recordField, recordReason } from "../../core/records/recorded.ts";
import { RECONNECT_MS } from "../../core/target/heartbeat.ts";
import { onlyRestoresCopies } from "../../core/target/playbook-needs.ts";
import { say } from "../../text/say.ts";
import { bestEffort, orUnknown } from "../../util/attempt.ts";
import { uptimeMs } from "../../util/clock.ts";
import { isObject, type Json } from "../../util/json.ts";
import { performOps } from "../acts.ts";
import { isFinding } from "../end-early.ts";
import { bindDose } from "../plan/rise.ts";
import { isSafeAnyTime } from "../undo/early-undo.ts";
import { startHeartbeat } from "../undo/heartbeat.ts";
import { hasRestoreFailed, turnBack, turnStep } from "../undo/no-return.ts";
import { undoTimerId } from "../undo/timer.ts";
import type { StepContext } from "./context.ts";
import { noteFailed } from "./events.ts";
import { findOnset, type Performed } from "./onset.ts";
import type { PreparedStep } from "./read.ts";

export interface InjectedStep extends PreparedStep {
  readonly faultAtMs: number;
  /** What the fault's operations returned. */
  readonly evidence: readonly Json[];
}

export interface StepSignals {
  /** Aborts when the run is stopped. */
  readonly signal: AbortSignal;
  /** Also aborts at the step's deadline, when its undo timer fires. */
  readonly budget: AbortSignal;
}

export async function injectFault(
  context: StepContext,
  prepared: PreparedStep,
  { signal, budget }: StepSignals,
): Promise<InjectedStep> {
  const { journal, watch, observer } = context;
  const { id, step, index, planned, intent } = prepared;
  watch.fault();
  observer?.beforeFault();
  const startedAtMs = journal.nowMs();
  const acts = await performBreaks(context, prepared, budget);
  const evidence = acts.map((act) => act.evidence);
  const faultAtMs = findOnset(context, startedAtMs, acts);
  journal.append({ type: "step.injected", data: { step: id, faultAtMs } });
  observer?.onInjected(intent);
  // A copy takes no redundancy away, so there is no recovery to wait for.
  if (!onlyRestoresCopies(context.playbook, context.registry)) watch.injected();
  // Only after injection: a timer that fired earlier would leave the fault unprotected.
  if (context.plan.steps[index]?.undoesEarly === true && isSafeAnyTime(planned))
    await tieTimerToRunner(context, prepared, signal);
  context.outputs.set(step.name, stepOutput(planned.output, evidence));
  return { ...prepared, faultAtMs, evidence };
}

async function performBreaks(
  context: StepContext,
  prepared: PreparedStep,
  budget: AbortSignal,
): Promise<readonly Performed[]> {
  const { id, step, drill, planned, intent, actor } = prepared;
  const { breaks } =
    step.rise === undefined
      ? planned
      : bindDose(drill, step, Math.min(...step.rise.doses)).plan(intent.state);
  const starts: number[] = [];
  const onAct = (): void => {
    actor.onAct?.();
    starts.push(context.journal.nowMs());
  };
  try {
    const seen = await performOps({ ...actor, onAct }, id, "break", breaks, budget);
    return breaks.map((op, index) => ({
      op,
      startedAtMs: starts[index] ?? 0,
      evidence: seen[index] ?? null,
    }));
  } catch (error) {
    // Half a change stays too, so the cluster's recovery from it has to be watched.
    if (findTeamChange(breaks) !== undefined) context.watch.injected();
    if (!(error instanceof FiredrillError && drill.findingCodes.includes(error.code))) throw error;
    noteFinding(context, prepared, error, null);
    throw recodeError("NOT_ACCOMPLISHED", error);
  }
}

/** Returns the evidence of the recovery's operations. */
export async function rehearseRecovery(
  context: StepContext,
  fault: InjectedStep,
  budget: AbortSignal,
): Promise<readonly Json[]> {
  const { id, intent, actor, fingerprint } = fault;
  const startedAtMs = context.journal.nowMs();
  try {
    const evidence = await performRecovers(context, fault, budget);
    context.journal.append({ type: "step.recovered", data: { step: id, startedAtMs } });
    return evidence;
  } catch (error) {
    if (isFinding(error))
      noteFinding(
        context,
        fault,
        error,
        await orUnknown(retryRead(() => fingerprint(budget), budget)),
      );
    // If the turn fails, the restore is still past its point of no return, and is finished.
    if (await hasRestoreFailed(actor, intent, error, budget))
      await bestEffort(turnBack(actor, context.runId, intent, { keepsRestored: true }));
    throw error;
  }
}

async function performRecovers(
  { runId, journal }: StepContext,
  { id: step, intent, actor, faultAtMs }: InjectedStep,
  budget: AbortSignal,
): Promise<readonly Json[]> {
  const { recovers, noReturn, deadlineMs } = intent;
  const evidence: Json[] = [];
  const performUpTo = async (end: number): Promise<void> => {
    const ops = recovers.slice(evidence.length, end);
    evidence.push(...(await performOps(actor, step, "recover", ops, budget, evidence.length)));
  };
  if (noReturn !== undefined) {
    await performUpTo(noReturn.at);
    const afterMs = Math.ceil(Math.max(0, faultAtMs + deadlineMs - journal.nowMs()));
    const timer = { id: undoTimerId(runId, step), ops: noReturn.finish, afterMs };
    const keep = () => performUpTo(noReturn.at + listKeeps(noReturn).length);
    await turnStep(actor, { step, direction: "forward", timer }, keep, budget);
  }
  await performUpTo(recovers.length);
  return evidence;
}

async function tieTimerToRunner(
  { runId, journal, heartbeats }: StepContext,
  { target, intent }: PreparedStep,
  signal: AbortSignal,
): Promise<void> {
  if (heartbeats === undefined || target.runnerWatch === undefined) return;
  const { step, name } = intent;
  try {
    const beats = await target.runnerWatch.start(undoTimerId(runId, step), signal);
    // Waiting out an API outage delays no undo that needs the API itself.
    const patienceMs = target.runnerWatch.throughApi === true ? RECONNECT_MS : 0;
    heartbeats.set(step, startHeartbeat(beats, uptimeMs, patienceMs));
  } catch (error) {
    signal.throwIfAborted();
    const text = say`the auto-undo timer for "${name}" can't detect whether the runner has died, so the timer will fire only at its deadline: ${errorText(error)}`;
    journal.append({ type: "note", data: { kind: "warning", ...recordField("text", text) } });
  }
}

/** Journals that a procedure can't continue. Its changes so far stay in place for the undo. */
function noteFinding(
  { journal }: StepContext,
  { id, before }: PreparedStep,
  error: FiredrillError,
  after: Json,
): void {
  journal.append({
    type: "effect.checked",
    data: {
      step: id,
      proved: false,
      failed: true,
      code: error.code,
      ...recordReason("because", errorReason(error)),
      before,
      after,
    },
  });
  noteFailed(journal, id, errorAndAdvice(error));
}

/** A step's output for later steps: the planned output plus the operations' evidence. */
function stepOutput(planned: Json | undefined, evidence: readonly Json[]): Json {
  return isObject(planned) ? { ...planned, evidence } : { evidence };
}
