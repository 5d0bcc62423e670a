// Journals what is fragile about etcd after a runbook. It never changes the verdict.
import { recordField } from "../../../core/records/recorded.ts";
import type { WeakSpot } from "../../../core/records/weak-spot.ts";
import { type ActContext, appendIfPossible } from "../../../runner/acts.ts";
import { say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { deadline } from "../../../util/clock.ts";

/** Short, because the safety net may be waiting. */
const READ_MS = 15_000;

export async function noteWeakSpots(
  { target, journal }: Pick<ActContext, "target" | "journal">,
  step: string,
): Promise<readonly WeakSpot[]> {
  if (target.weakSpots === undefined) return [];
  using budget = deadline(step, READ_MS);
  const spots = (await orUnknown(target.weakSpots(budget.signal))) ?? [
    {
      kind: "unchecked",
      severity: "low",
      ...recordField("what", say`could not check etcd's settings on ${target.name}`),
    },
  ];
  for (const spot of spots)
    appendIfPossible(journal, { type: "runbook.fragile", data: { step, ...spot } });
  return spots;
}
