// The runner's side of a step's auto-undo timer: reading, postponing and disarming it.

import { errorText } from "../../core/errors.ts";
import type { Direction } from "../../core/no-return.ts";
import { type Op, opFacts } from "../../core/operations/index.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { StepIntent } from "../../core/records/event.ts";
import { firingTime } from "../../core/records/fired-timer.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { UndoTimerState } from "../../core/target/target.ts";
import { say } from "../../text/say.ts";
import { bestEffort, orUnknown } from "../../util/attempt.ts";
import { deadline, sleep } from "../../util/clock.ts";
import { type ActContext, appendIfPossible } from "../acts.ts";
import { announceWait } from "../announce-wait.ts";

/** Default time for an undo. */
const UNDO_BUDGET_MS = 180_000;
/**
 * Re-arming the timer is only a precaution, so on a barely responsive machine it must not use up
 * the undo's time.
 */
export const ARM_MS = 60_000;
/** A timer left armed fires later and causes all further runs to be refused. */
const DISARM_MS = 15_000;

const TIMER_STATE = { fired: say`fired`, firing: say`firing{@timer}`, failed: say`failed{@timer}` };

/** An undo never inherits the deadline or signal that may be the reason for undoing. */
export function undoBudgetMs({ undoWithinMs }: Pick<StepIntent, "undoWithinMs">): number {
  return undoWithinMs ?? UNDO_BUDGET_MS;
}

export function undoTimerId(run: string, step: string): string {
  return `${run}/${step}`;
}

/**
 * Arms the timer again with what is left of the undo. It then can't fire during the runner's undo,
 * but still covers a crash of this process.
 */
export async function postponeTimer(
  context: ActContext,
  intent: StepIntent,
  {
    id,
    ops,
    withinMs,
  }: { readonly id: string; readonly ops: readonly Op[]; readonly withinMs: number },
): Promise<void> {
  const afterMs = Math.min(withinMs + ARM_MS, maxPostponeMs(intent, context.journal.nowMs()));
  using arming = deadline(say`arming the auto-undo timer of "${intent.name}"`, ARM_MS);
  await bestEffort(context.target.armUndoTimer({ id, afterMs, ops }, arming.signal));
}

/** A silent node's timer keeps its deadline, if it can safely fire during the runner's undo. */
function maxPostponeMs({ dueAtMs = 0, undo }: StepIntent, nowMs: number): number {
  const mayOverlap = undo
    .map(opFacts)
    .every(
      ({ role, anyTime, undone }) =>
        role === "wait" || anyTime === true || undone?.place === "power",
    );
  return mayOverlap && dueAtMs > nowMs ? Math.ceil((dueAtMs - nowMs) / 1000) * 1000 : Infinity;
}

/**
 * Disarms a step's timer and journals whether it had fired, either now or before it was re-armed
 * (`firedBefore`).
 */
export async function disarm(
  context: ActContext,
  run: string,
  step: string,
  firedBefore: boolean,
  signal: AbortSignal,
): Promise<void> {
  const id = undoTimerId(run, step);
  using patience = deadline(id, DISARM_MS, signal);
  for (;;) {
    try {
      const wasDisarmed = await context.target.disarmUndoTimer(id, signal);
      appendIfPossible(context.journal, {
        type: "deadman.disarmed",
        data: { step, id, hadFired: firedBefore || !wasDisarmed },
      });
      return;
    } catch (error) {
      await bestEffort(sleep(500, patience.signal));
      if (!patience.signal.aborted) continue;
      const text = say`the auto-undo timer ${id} may still be armed: ${errorText(error)}; run: firedrill recover --sweep`;
      appendIfPossible(context.journal, {
        type: "note",
        data: { kind: "warning", ...recordField("text", text) },
      });
      return;
    }
  }
}

/**
 * If the timer fired, journals what it did, which only the target knows. Waits for a timer that is
 * still firing.
 */
export async function noteIfFired(
  context: ActContext,
  name: string,
  id: string,
  withinMs: number,
  direction: Direction = "back",
): Promise<UndoTimerState["state"] | null> {
  using budget = deadline(say`the auto-undo timer of "${name}"`, withinMs);
  using _waiting = announceWait(context, () => say`the auto-undo timer of "${name}"`);
  const { signal } = budget;
  let fired: UndoTimerState | undefined;
  for (;;) {
    const timers = await orUnknown(retryRead(() => context.target.undoTimers(signal), signal));
    if (timers === null) {
      // The fault itself may hide the timer, so the undo must not wait for an answer.
      const text = say`could not check whether the auto-undo timer for "${name}" has already fired`;
      appendIfPossible(context.journal, {
        type: "note",
        data: { kind: "warning", ...recordField("text", text) },
      });
      break;
    }
    fired = timers.find((timer) => timer.id === id);
    if (fired?.state !== "firing" || signal.aborted) break;
    await bestEffort(sleep(250, signal));
  }
  if (fired === undefined || fired.state === "armed") return null;
  const at = fired.state === "fired" && direction === "back" ? firingTime(fired.detail) : null;
  appendIfPossible(context.journal, {
    type: "note",
    data: {
      kind: "deviation",
      ...recordField(
        "text",
        say`the auto-undo timer of "${name}" fired on the target before the runner's undo (${TIMER_STATE[fired.state]}): ${fired.detail}`,
      ),
      ...(at !== null && { undoneByTimer: { name, at } }),
    },
  });
  return fired.state;
}
