// Spans of etcd leadership and lease ownership, built from the observed changes.

import { opFacts } from "../core/operations/index.ts";
import type { Act, RunEvent } from "../core/records/event.ts";
import type { LeaderLine, LeaderSpan } from "../core/records/record.ts";

export type Sighting = Extract<RunEvent, { type: "leader.seen" }>["data"];

/** A member that was stopped, frozen or lost its machine, and when. */
export interface Downed {
  readonly member: string;
  readonly atMs: number;
}

/**
 * One line for etcd and each lease. The last sighting of a killed run covers only its own instant.
 */
export function leaderLines(
  sightings: readonly Sighting[],
  downed: readonly Downed[],
): readonly LeaderLine[] {
  return [...Map.groupBy(sightings, ({ of }) => of)].map(([of, seen]) => ({
    of,
    spans: leaderSpans(seen, of === "etcd" ? downed : []),
  }));
}

/** Members that a run's operations took down. */
export function downedMembers(acts: readonly Act[]): readonly Downed[] {
  return acts.flatMap(({ op, startedAtMs, tookMs }) => {
    const member = opFacts(op).downs?.(op) ?? null;
    return member === null ? [] : [{ member, atMs: startedAtMs + tookMs }];
  });
}

function leaderSpans(seen: readonly Sighting[], downed: readonly Downed[]): readonly LeaderSpan[] {
  return seen.flatMap(({ of, holder, term, atMs }, index): readonly LeaderSpan[] => {
    // No term means that the member itself did not respond, while the others still report it as
    // leader.
    if (holder === null || (of === "etcd" && term === null)) return [];
    const downAtMs =
      downed.find((one) => one.member === holder && one.atMs >= atMs)?.atMs ??
      Number.POSITIVE_INFINITY;
    return [
      { holder, term, fromMs: atMs, toMs: Math.min(seen[index + 1]?.atMs ?? atMs, downAtMs) },
    ];
  });
}
