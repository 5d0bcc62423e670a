/** Picks `count` random items, keeping their order; all of them if there are no more than that. */
export function sample<T>(items: readonly T[], count: number, random: () => number): readonly T[] {
  const left = [...items];
  while (left.length > Math.max(0, count)) left.splice(Math.floor(random() * left.length), 1);
  return left;
}
