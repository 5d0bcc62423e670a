// Whether there is still anybody to put things back for, asked when an undo did not work.

import { errorText } from "../../core/errors.ts";
import type { Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { type Message, say } from "../../text/say.ts";
import { deadline } from "../../util/clock.ts";
import { poll } from "../../util/poll.ts";

/** A machine whose power is slow to be told is asked again, this long, ms. */
const ASK_MS = 10_000;
const ASK_EVERY_MS = 500;

export interface LostTarget {
  /** Nothing of it is there any more, as opposed to being out of reach. */
  readonly gone: boolean;
  /** A sentence's beginning, with what to do. */
  readonly why: Message;
}

/** Looks until it is clear whether the whole target is out of reach, or gone; null when some of it can be asked. */
export async function lostTarget(target: Pick<Target, "readState" | "type" | "name">): Promise<LostTarget | null> {
  using budget = deadline(say`asking what is left of the target`, ASK_MS);
  try {
    return await poll(async () => lostBy(await target.readState(budget.signal), `${target.type}:${target.name}`), {
      everyMs: ASK_EVERY_MS,
      signal: budget.signal,
    });
  } catch (error) {
    // Machines that say nothing, and nobody who says why: that is a fault like others.
    if (budget.expired()) return null;
    return { gone: false, why: say`${errorText(error)}; when it can be reached again: firedrill recover` };
  }
}

/** Pure: undefined while a machine is silent and nobody has said why. */
export function lostBy({ machines = [] }: Pick<ClusterView, "machines">, where: string): LostTarget | null | undefined {
  if (machines.some(({ power }) => power === "running" || power === "paused" || power === "stopped")) return null;
  if (machines.length === 0) return null;
  if (machines.every(({ power }) => power === "gone"))
    return { gone: true, why: say`${where} is gone: all of its machines were deleted; firedrill recover closes the run` };
  const whys = new Set(machines.flatMap(({ why }) => (why === undefined ? [] : [why])));
  const said = machines.every(({ power, why }) => power === "gone" || why !== undefined);
  return said ? { gone: false, why: say`${[...whys].join("; ")}; when it can be reached again: firedrill recover` } : undefined;
}
