// Partial partitions: two running members can't reach each other while others reach both. No member
// is isolated, yet they may be unable to follow the same leader.

/** Two members, by name. */
export type Pair = readonly [string, string];

/** Whether these two members can't reach each other. */
export function areApart(pairs: readonly Pair[], a: string, b: string): boolean {
  return pairs.some(([one, other]) => (one === a && other === b) || (one === b && other === a));
}

/**
 * The largest group that any one member reaches, itself included. No leader can have more
 * followers. Members that are `behind` can follow, but not lead.
 */
export function largestFollowing(
  names: readonly string[],
  pairs: readonly Pair[],
  behind: readonly string[] = [],
): readonly string[] {
  let largest: readonly string[] = [];
  for (const leader of names.filter((name) => !behind.includes(name))) {
    const following = names.filter((name) => !areApart(pairs, leader, name));
    if (following.length > largest.length) largest = following;
  }
  return largest;
}
