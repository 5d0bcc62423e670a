// Who led etcd, and who held a lease: spans from what was seen at each change.

import { factsOf } from "../core/operations/index.ts";
import type { Act, RunEvent } from "../core/records/event.ts";
import type { LeaderLine, LeaderSpan } from "../core/records/record.ts";
import { groupBy } from "../util/group-by.ts";

/** Of `leader.seen`. */
export type Sighting = Extract<RunEvent, { type: "leader.seen" }>["data"];

/** A member that was stopped, frozen or lost its machine, and when. */
export interface Downed {
  readonly member: string;
  readonly atMs: number;
}

/** One line for each thing that has a leader. The last sighting of a run that was killed vouches for its own moment only. */
export function leaderLines(sightings: readonly Sighting[], downed: readonly Downed[]): readonly LeaderLine[] {
  return [...groupBy(sightings, ({ of }) => of)].map(([of, seen]) => ({ of, spans: spansOf(seen, of === "etcd" ? downed : []) }));
}

/** Who was taken down by the operations of a run. */
export function downedBy(acts: readonly Act[]): readonly Downed[] {
  return acts.flatMap(({ op, startedAtMs, tookMs }) => {
    const member = factsOf(op).downs?.(op) ?? null;
    return member === null ? [] : [{ member, atMs: startedAtMs + tookMs }];
  });
}

function spansOf(seen: readonly Sighting[], downed: readonly Downed[]): readonly LeaderSpan[] {
  return seen.flatMap(({ of, holder, term, atMs }, index): readonly LeaderSpan[] => {
    // Without a term the member itself did not answer: the others still name a leader that is gone.
    if (holder === null || (of === "etcd" && term === null)) return [];
    const downAtMs = downed.find((one) => one.member === holder && one.atMs >= atMs)?.atMs ?? Number.POSITIVE_INFINITY;
    return [{ holder, term, fromMs: atMs, toMs: Math.min(seen[index + 1]?.atMs ?? atMs, downAtMs) }];
  });
}
