import * as fc from "fast-check";
import { expect, test } from "vitest";
import { minChance, rankTest } from "./rank-test.ts";

test("five runs that are all worse than five others have a chance of 1 in 252", () => {
  expect(rankTest([1, 2, 3, 4, 5], [6, 7, 8, 9, Infinity])).toEqual({
    higher: 1 / 252,
    lower: 1,
    minHigher: 1 / 252,
  });
  expect(minChance(5, 5)).toBeCloseTo(1 / 252, 12);
});

test("the chances are those of trying every split, with equal values too", async () => {
  const side = fc.array(fc.constantFrom(0, 0, 1, 2, 2.5, 7, Infinity), { maxLength: 5 });
  const wins = (before: readonly number[], after: readonly number[]): number =>
    after
      .flatMap((a) => before.map((b) => Number(a > b) + Number(a >= b)))
      .reduce((a, b) => a + b, 0);
  await fc.assert(
    fc.property(side, side, (before, after) => {
      const all = [...before, ...after];
      const splits = Array.from({ length: 2 ** all.length }, (_, bits) =>
        [0, 1].map((wanted) => all.filter((_value, at) => ((bits >> at) & 1) === wanted)),
      ).flatMap(([one = [], other = []]) =>
        other.length === after.length ? wins(one, other) : [],
      );
      const share = (holds: (each: number) => boolean): number =>
        splits.filter(holds).length / splits.length;
      const observed = wins(before, after);
      expect(rankTest(before, after)).toEqual({
        higher: share((each) => each >= observed),
        lower: share((each) => each <= observed),
        minHigher: share((each) => each === Math.max(...splits)),
      });
    }),
  );
});
