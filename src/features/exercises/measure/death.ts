// Reads a runner's death from the run's journal: the last sign of life, and how long each fault
// stayed in place.

import type { RunEvent } from "../../../core/records/event.ts";
import { undoneByTimerAt } from "../../../core/records/fired-timer.ts";
import { openIntents } from "../../../core/records/open-intents.ts";
import { changesCluster } from "../../../measure/fold/steps.ts";
import { storedEnglish } from "../../../text/layout.ts";
import { joinNames } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";

export interface OrphanedFault {
  /** The fault's step and victims. */
  readonly what: Text;
  readonly since: string;
  readonly plannedMs: number;
  /**
   * Null where no undo was verified. `by` is the operator of `recover`, or null for the auto-undo
   * timer.
   */
  readonly undone: { readonly at: string; readonly by: string | null } | null;
}

export interface Death {
  readonly lastSeenAt: string;
  readonly faults: readonly OrphanedFault[];
}

/** The deaths of runners, by run id. */
export type Deaths = ReadonlyMap<string, Death>;

/**
 * Describes how a run's runner died. Null where the runner finished the run, or no other process
 * has taken it over yet.
 */
export function findDeath(events: readonly RunEvent[]): Death | null {
  const index = events.findIndex(
    ({ type }) => type === "recover.started" || type === "run.finished",
  );
  const [last, takeover] = [events[index - 1], events[index]];
  if (last === undefined || takeover?.type !== "recover.started") return null;
  const [before, after] = [events.slice(0, index), events.slice(index)];
  const planned = before.flatMap(({ type, data }) =>
    type === "plan.resolved" ? data.plan.steps : [],
  );
  const notes = after.flatMap(({ type, data }) => (type === "note" ? [data] : []));
  const faults = openIntents(before)
    .filter(({ breaks, recovers, victims }) => changesCluster([...breaks, ...recovers], victims))
    .map(({ step, name, victims }): OrphanedFault => {
      // The fault begins right after the later of these two events.
      const began = before.findLast(
        ({ type, data }) =>
          (type === "step.intent" || type === "deadman.armed") && data.step === step,
      );
      const verified = after.find(
        ({ type, data }) => type === "step.undone" && data.step === step && data.verified,
      );
      const firedAt = undoneByTimerAt(notes, name);
      const byTimer = firedAt === null ? null : { at: firedAt, by: null };
      const [by = takeover.data.by] = after
        .flatMap(({ type, data, seq }) =>
          type === "recover.started" && seq < (verified?.seq ?? 0) ? [data.by] : [],
        )
        .slice(-1);
      return {
        what:
          victims.length === 0
            ? say`"${storedEnglish(name)}"`
            : say`"${storedEnglish(name)}" (${joinNames(victims)})`,
        since: (began ?? last).ts,
        plannedMs: planned.find(({ id }) => id === step)?.holdMs ?? 0,
        undone: verified === undefined ? null : (byTimer ?? { at: verified.ts, by }),
      };
    });
  return { lastSeenAt: last.ts, faults };
}

/** Describes how long the fault degraded the cluster and what ended it. */
export function describeFault({ what, since, plannedMs, undone }: OrphanedFault): Text {
  if (undone === null) return say`${what} was not undone`;
  const lasted = formatDuration(
    Math.max(1, Math.round((Date.parse(undone.at) - Date.parse(since)) / 1000)) * 1000,
  );
  const time = plannedMs === 0 ? lasted : say`${lasted} (planned: ${formatDuration(plannedMs)})`;
  return undone.by === null
    ? say`${what} degraded the cluster for ${time}, until the auto-undo timer removed the fault`
    : say`${what} degraded the cluster for up to ${time}, until ${undone.by} cleaned up after the run`;
}
