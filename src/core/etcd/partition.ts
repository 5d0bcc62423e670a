// Members that run and do not reach each other, while others reach both: nobody is isolated, and still not everybody can follow one leader.

/** Two members, by name. */
export type Pair = readonly [string, string];

/** Whether these two do not reach each other. */
export function areApart(pairs: readonly Pair[], a: string, b: string): boolean {
  return pairs.some(([one, other]) => (one === a && other === b) || (one === b && other === a));
}

/** The most of these members that one of them reaches, itself included: no leader can have more followers. */
export function largestFollowing(names: readonly string[], pairs: readonly Pair[]): readonly string[] {
  let largest: readonly string[] = [];
  for (const leader of names) {
    const following = names.filter((name) => !areApart(pairs, leader, name));
    if (following.length > largest.length) largest = following;
  }
  return largest;
}
