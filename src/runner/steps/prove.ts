// Shows that an injected fault had its effect, and that it lasted.

import type { Proof } from "../../core/drill.ts";
import { recordField } from "../../core/records/recorded.ts";
import { say } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Json } from "../../util/json.ts";
import { waitWhile } from "../../util/poll.ts";
import { performOps } from "../acts.ts";
import { holdFault } from "../hold.ts";
import { listServiceLimits } from "../plan/goal.ts";
import { EFFECT_WITHIN_MS } from "../plan/step-deadline.ts";
import { type Effect, proveEffect } from "../prove-effect.ts";
import { raiseFault } from "../rise.ts";
import { type InjectedStep, rehearseRecovery, type StepSignals } from "./act.ts";
import type { DeferredProof, StepContext } from "./context.ts";
import type { PreparedStep } from "./read.ts";

/** Holds the fault and rehearses its recovery, proving the effect where the drill asks for it. */
export async function proveFault(
  context: StepContext,
  fault: InjectedStep,
  { signal, budget }: StepSignals,
): Promise<void> {
  const { faults, open } = context;
  const { step, drill, planned, intent, evidence } = fault;
  const hasRecovery = planned.recovers.length > 0;
  const earlier = open.filter((other) => other !== intent);
  const proveAndHold = async (): Promise<void> => {
    if (drill.proveAfter === "break" || !hasRecovery)
      await checkEffect(context, fault, evidence, signal);
    if (step.heals === true) await awaitHealing(context, fault, budget);
    else if (step.holdMs > 0) await holdAsPlanned(context, fault, budget);
  };

  await faults.excuse(earlier, signal);
  if (step.rise === undefined) await faults.during(open, proveAndHold, signal);
  else await raiseFault(context, fault, step.rise, budget);
  if (!hasRecovery) return;

  const recovered = await rehearseRecovery(context, fault, budget);
  await faults.excuse(earlier, signal);
  if (drill.proveAfter === "recover")
    await checkEffect(context, fault, [...evidence, ...recovered], signal);
}

/** Returns a proof to run later, if a runbook does the drill's work. Otherwise null. */
export function deferProof(
  context: StepContext,
  fault: InjectedStep,
  signal: AbortSignal,
): DeferredProof | null {
  const checks = fault.planned.byRunbook?.checks;
  if (checks === undefined) return null;
  return async (isFinished) => {
    const checked = await performOps(
      fault.actor,
      fault.id,
      "recover",
      isFinished ? checks : [],
      signal,
    );
    return await checkEffect(context, fault, [...fault.evidence, ...checked], signal);
  };
}

async function checkEffect(
  context: StepContext,
  prepared: PreparedStep,
  evidence: readonly Json[],
  signal: AbortSignal,
): Promise<Proof> {
  const { journal } = context;
  const { id, target, drill, bound, intent, before, fingerprint } = prepared;
  const history =
    bound.backupSubject === null
      ? undefined
      : await context.findHistory?.(target, bound.backupSubject, evidence, signal);
  const effect: Effect = {
    fingerprint,
    prove: (seen) => bound.prove(before, seen, intent.state, evidence, history),
    isFinal: context.isFinalProof,
    withinMs: drill.effectWithinMs ?? EFFECT_WITHIN_MS,
    reaction: reactionTime(context, prepared),
  };
  const { proof, after } = await proveEffect(effect, signal);
  journal.append({ type: "effect.checked", data: { step: id, ...proof, before, after } });
  context.observer?.onProof(intent, proof);
  if (proof.proved) context.proved?.add(id);
  return proof;
}

/** Gives the cluster as long to react as the playbook's objectives allow. */
function reactionTime(
  { playbook, plan }: StepContext,
  { step, index }: PreparedStep,
): Effect["reaction"] {
  const limitsMs = listServiceLimits(playbook, step).map(({ promise }) => promise.limitMs);
  return { limitMs: Math.max(0, ...limitsMs), maxWaitMs: plan.steps[index]?.maxHoldMs ?? 0 };
}

async function awaitHealing(
  { journal, faults }: StepContext,
  { id, step, faultAtMs }: InjectedStep,
  budget: AbortSignal,
): Promise<void> {
  const waiting = say`waiting up to ${formatDuration(step.holdMs)} for the cluster to heal itself`;
  journal.append({ type: "note", data: { kind: "evidence", ...recordField("text", waiting) } });
  await waitWhile(() => !faults.isOver(id) && journal.nowMs() < faultAtMs + step.holdMs, {
    everyMs: 50,
    signal: budget,
  });
}

async function holdAsPlanned(
  { journal }: StepContext,
  { id, step, bound, intent, evidence, fingerprint }: InjectedStep,
  budget: AbortSignal,
): Promise<void> {
  const fromMs = journal.nowMs();
  const held = await holdFault(
    journal,
    { step: id, holdMs: step.holdMs, bound, state: intent.state, evidence, fingerprint },
    budget,
  );
  if (held !== null)
    journal.append({
      type: "step.held",
      data: { step: id, ...held, fromMs, toMs: journal.nowMs() },
    });
}
