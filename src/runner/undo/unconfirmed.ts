// Compares a journal that may have lost lines with the run's auto-undo timers.

import { rewindsEtcd } from "../../core/operations/index.ts";
import type { PlannedStep } from "../../core/plan.ts";
import type { RunEvent, StepIntent } from "../../core/records/event.ts";
import { openIntents } from "../../core/records/open-intents.ts";
import { findIntent, listUnknownSteps } from "../../core/records/unknown-steps.ts";
import type { UndoTimerState } from "../../core/target/target.ts";
import { say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline } from "../../util/clock.ts";
import type { ActContext } from "../acts.ts";
import { stepIds } from "../plan/step-ids.ts";
import { keepExactUndo, maskTimerSecrets } from "./exact-undo.ts";
import { ARM_MS, undoTimerId } from "./timer.ts";

/**
 * Returns the events that `recover` may act on. A timer without an intent gets one, which is
 * journaled. A procedure in an unknown state is left out, unless its timer shows that it is still
 * open: its undo and its cleanup each delete one set of data.
 */
export async function reconcileWithTimers(
  { journal, target }: ActContext,
  home: string,
  run: string,
  events: readonly RunEvent[],
): Promise<readonly RunEvent[]> {
  using limit = deadline(say`looking for leftovers`, ARM_MS);
  const prefix = undoTimerId(run, "");
  const timers = new Map(
    ((await orUnknown(target.undoTimers(limit.signal))) ?? [])
      .filter(({ id }) => id.startsWith(prefix))
      .map((timer) => [timer.id.slice(prefix.length), timer]),
  );
  maskTimerSecrets([...timers.values()]);
  const open = new Set(openIntents(events).map(({ step }) => step));
  const held = new Set(
    listUnknownSteps(events)
      .filter(({ step, name }) => name !== null && !(open.has(step) && timers.has(step)))
      .map(({ step }) => step),
  );
  // Only an intent says at which site to undo, and in which direction a procedure has to end.
  const lost = [...timers].filter(
    ([step, { ops }]) =>
      findIntent(events, step) === undefined &&
      target.sites === undefined &&
      !rewindsEtcd(ops) &&
      (findPlanned(events, step)?.recovers.length ?? 0) === 0,
  );
  return [
    ...events.filter(
      ({ type, data }) =>
        type !== "step.intent" || data.recovers.length === 0 || !held.has(data.step),
    ),
    ...lost.map(([step, timer]) => {
      const intent = intentFromTimer(run, step, timer, events);
      keepExactUndo(home, run, intent);
      return journal.append({ type: "step.intent", data: intent });
    }),
  ];
}

function intentFromTimer(
  run: string,
  step: string,
  { ops, afterMs }: UndoTimerState,
  events: readonly RunEvent[],
): StepIntent {
  const planned = findPlanned(events, step);
  return {
    step,
    name: planned?.name ?? step,
    drill: planned?.drill ?? "-",
    tag: stepIds(run, Number(step.slice(1)) - 1).tag,
    victims: planned?.victims ?? [],
    state: null,
    breaks: [],
    recovers: [],
    undo: ops,
    cleanup: [],
    deadlineMs: afterMs,
  };
}

function findPlanned(events: readonly RunEvent[], step: string): PlannedStep | undefined {
  const plan = events.findLast((event) => event.type === "plan.resolved")?.data.plan;
  return plan?.steps.find(({ id }) => id === step);
}
