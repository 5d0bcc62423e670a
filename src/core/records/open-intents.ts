// Finds the faults in a journal that still need their undo. An intent is a step's operations and
// undo, journaled before its fault, and it is open until that undo is verified.
import type { Direction } from "../no-return.ts";
import { isLastingChange } from "../operations/index.ts";
import type { RunEvent, StepIntent } from "./event.ts";

/**
 * Steps whose fault may still be active, last first: intents with no verified `step.undone` or
 * `step.settled`, or that were reopened since. A change that stays is never open.
 */
export function openIntents(events: readonly RunEvent[]): readonly StepIntent[] {
  const open = new Map<string, StepIntent>();
  const intents = new Map<string, StepIntent>();
  for (const event of events) {
    if (event.type === "step.intent" && !isLastingChange(event.data.breaks)) {
      intents.set(event.data.step, event.data);
      open.set(event.data.step, event.data);
    } else if (
      event.type === "step.reopened" ||
      (event.type === "step.undone" && !event.data.verified)
    ) {
      const intent = intents.get(event.data.step);
      if (intent !== undefined) open.set(event.data.step, intent);
    } else if (event.type === "step.settled" || event.type === "step.undone")
      open.delete(event.data.step);
  }
  return [...open.values()].toReversed();
}

/** The direction that a journal last recorded for a step. Null before its point of no return. */
export function findDirection(events: readonly RunEvent[], step: string): Direction | null {
  const turns = events.flatMap(({ type, data }) =>
    type === "step.turned" && data.step === step ? [data.direction] : [],
  );
  return turns.at(-1) ?? null;
}
