// Groups a journal's runbook events, and finds when each runbook repaired its faults.
import type { RunEvent } from "../../../core/records/event.ts";
import type { RunbookEnded, RunbookEvent, RunbookStarted } from "../core/records/runbook.ts";

type TimedRunbookEvent = RunEvent & RunbookEvent;

export interface RunbookFacts {
  readonly started: RunbookStarted;
  readonly startedAtMs: number;
  readonly events: readonly TimedRunbookEvent[];
  readonly ended: (RunbookEnded & { readonly atMs: number }) | null;
  /** Start of the first numbered step. */
  readonly repairFromMs: number | null;
  /** Since when the cluster had been healthy when the runbook ended; null if it wasn't. */
  readonly healthyAtMs: number | null;
}

export function isRunbookEvent(event: RunEvent): event is TimedRunbookEvent {
  return event.type.startsWith("runbook.");
}

export function collectRunbooks(journaled: readonly RunEvent[]): readonly RunbookFacts[] {
  const all = journaled.filter(isRunbookEvent);
  return [...Map.groupBy(all, ({ data }) => data.step).values()].flatMap((events) => {
    const start = events.find((event) => event.type === "runbook.started");
    if (start === undefined) return [];
    const end = events.find((event) => event.type === "runbook.ended");
    const checks = events.filter((event) => event.type === "runbook.health");
    const healthy = checks[checks.findLastIndex(({ data }) => !data.isHealthy) + 1];
    return {
      started: start.data,
      startedAtMs: start.atMs,
      events,
      ended: end === undefined ? null : { ...end.data, atMs: end.atMs },
      repairFromMs:
        events.find(({ type, data }) => type === "runbook.asked" && typeof data.stage === "number")
          ?.atMs ?? null,
      healthyAtMs: end?.data.netFired === false ? (healthy?.atMs ?? null) : null,
    };
  });
}

/** The runbook that had to repair a step's fault. */
export function findRunbook(
  runbooks: readonly RunbookFacts[],
  stepId: string,
): RunbookFacts | undefined {
  return runbooks.find(({ started }) => started.faults.includes(stepId));
}
