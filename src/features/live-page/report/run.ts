// What the live page keeps of a running drill: all its events, but only the recent samples.
import { isRawMeasurement, type RunEvent } from "../../../core/records/event.ts";
import type { RunStarted } from "../../../core/records/run-started.ts";
import { liveStrips, type Strips } from "../../../report/run/strips.ts";
import type { Language } from "../../../text/say.ts";

/** The chart's span. It bounds the cost of drawing, however long the run is. */
export const WINDOW_MS = 300_000;

export type EventOf<Type extends RunEvent["type"]> = Extract<RunEvent, { type: Type }>;

export interface LiveRun {
  readonly started: RunStarted;
  readonly events: readonly RunEvent[];
  readonly samples: readonly RunEvent[];
  readonly probes: Strips["states"];
  readonly longestMs: Strips["longestMs"];
  readonly add: (event: RunEvent) => void;
}

export function liveRun(first: EventOf<"run.started">, language: Language): LiveRun {
  const events: RunEvent[] = [first];
  const samples: RunEvent[] = [];
  const strips = liveStrips(language);
  strips.event(first);
  const add = (event: RunEvent): void => {
    strips.event(event);
    if (event.type === "samples") samples.push(event);
    else if (!isRawMeasurement(event)) events.push(event);
    while ((samples[0]?.atMs ?? Infinity) < event.atMs - WINDOW_MS) samples.shift();
  };
  return {
    started: first.data,
    events,
    samples,
    probes: strips.states,
    longestMs: strips.longestMs,
    add,
  };
}

/** Events of one type, optionally only those of one step of the playbook. */
export function findEvents<Type extends RunEvent["type"]>(
  { events }: LiveRun,
  type: Type,
  step?: string,
): readonly EventOf<Type>[] {
  return events.filter(
    (event): event is EventOf<Type> =>
      event.type === type &&
      (step === undefined || ("step" in event.data && event.data.step === step)),
  );
}

export function isOver(run: LiveRun): boolean {
  return findEvents(run, "run.finished").length > 0;
}

/**
 * Whether participants must not yet learn what broke. With several runbooks, that holds until the
 * last has ended.
 */
export function isConcealed(run: LiveRun): boolean {
  const planned =
    findEvents(run, "plan.resolved")[0]?.data.plan.steps.filter(({ kind }) => kind === "runbook")
      .length ?? 0;
  return (
    run.started.blind === true &&
    !isOver(run) &&
    findEvents(run, "runbook.ended").length < Math.max(1, planned)
  );
}

export function openRunbook(run: LiveRun): EventOf<"runbook.started">["data"] | undefined {
  const last = run.events.findLast(({ type }) =>
    ["runbook.started", "runbook.ended", "aborted", "run.finished"].includes(type),
  );
  return last?.type === "runbook.started" ? last.data : undefined;
}

/** The stage of the runbook that has no answer yet. */
export function openStage(run: LiveRun): EventOf<"runbook.asked"> | undefined {
  const last = run.events.findLast(
    ({ type }) => type === "runbook.asked" || type === "runbook.answered",
  );
  return last?.type === "runbook.asked" && last.data.step === openRunbook(run)?.step
    ? last
    : undefined;
}

/**
 * Identifies a question without naming its run or step, so that a late answer never reaches the
 * next one.
 */
export function questionKey({ ts, seq }: { readonly ts: string; readonly seq: number }): string {
  return `${Date.parse(ts)}-${seq}`;
}
