// Finds the steps whose state is unknown, because lines of the journal are lost.
import { type Message, say } from "../../text/say.ts";
import { opFacts } from "../operations/index.ts";
import type { RunEvent, StepIntent, UnknownStep } from "./event.ts";

/** Stands for every step of a run whose plan is lost. */
const ANY_STEP: UnknownStep = { step: "s1", name: null };

/**
 * The steps that lost lines may hide: one that may have begun without a readable undo, and a
 * procedure that may have completed, or been taken back, since. No line is lost from the event at
 * `lastGap` on.
 */
export function findUnknownSteps(
  events: readonly RunEvent[],
  lastGap: number,
): readonly UnknownStep[] {
  const [before, after] = [events.slice(0, lastGap), events.slice(lastGap)];
  const planned = events.findLast((event) => event.type === "plan.resolved")?.data.plan.steps;
  const next = after.find((event) => event.type === "step.started")?.data.step;
  const steps = planned?.filter(({ kind }) => kind === "drill");
  return (steps?.map(({ id, name }) => ({ step: id, name })) ?? [ANY_STEP]).filter((unknown) => {
    const { step } = unknown;
    if (next !== undefined && Number(step.slice(1)) >= Number(next.slice(1))) return false;
    if (unknown === ANY_STEP) return true;
    if (isUndone(events, step) || has(events, "step.cleaned", step)) return false;
    const intent = findIntent(events, step);
    if (intent === undefined) return true;
    const isProcedure = intent.recovers.length > 0 && intent.undo.length > 0;
    return isProcedure && has(before, "step.intent", step) && !has(after, "step.settled", step);
  });
}

/** The unknown steps whose fault has not been seen to be gone since. */
export function listUnknownSteps(events: readonly RunEvent[]): readonly UnknownStep[] {
  return events.flatMap(({ type, data }, index) =>
    type === "journal.salvaged"
      ? data.unknown.filter(
          ({ step, name }) =>
            name === null ||
            !isUndone(events.slice(index), step) ||
            !canVerify(findIntent(events, step)),
        )
      : [],
  );
}

export function describeUnknownStep({ name }: UnknownStep): Message {
  return name === null
    ? say`a fault may be in place, because the journal has lost the plan and other lines`
    : say`the fault of "${name}" may be in place, because the journal has lost lines`;
}

/** A command from a timer has lost its check, and its exit code shows nothing. */
function canVerify(intent: StepIntent | undefined): boolean {
  return intent?.recheck !== undefined || (intent?.undo ?? []).some((op) => opFacts(op).undone);
}

export function findIntent(events: readonly RunEvent[], step: string): StepIntent | undefined {
  return events
    .flatMap(({ type, data }) => (type === "step.intent" ? [data] : []))
    .find((intent) => intent.step === step);
}

function isUndone(events: readonly RunEvent[], step: string): boolean {
  const undos = events.flatMap(({ type, data }) => (type === "step.undone" ? [data] : []));
  return undos.findLast((undo) => undo.step === step)?.verified === true;
}

function has(
  events: readonly RunEvent[],
  wanted: "step.intent" | "step.settled" | "step.cleaned",
  step: string,
): boolean {
  return events.some((event) => event.type === wanted && event.data.step === step);
}
