import { array, assert, constantFrom, integer, property, record } from "fast-check";
import { describe, expect, test } from "vitest";
import type { PlannedRow } from "./rows.ts";
import { takeTurns } from "./turns.ts";

const EVERY_MS = 20;

function plannedRows(
  count: number,
  pace = 1,
  oneIn = Math.min(count, 3) * pace,
): readonly PlannedRow[] {
  return Array.from({ length: count }, (_, row) => ({
    row,
    probe: "w",
    type: "etcd-write",
    endpoint: `m${row + 1}`,
    everyMs: EVERY_MS,
    deadlineMs: 1000,
    t0Ms: (row * EVERY_MS) / count,
    ...(oneIn > 1 ? { oneIn } : {}),
    ...(pace > 1 ? { pace } : {}),
    params: {},
  }));
}

/** Answers immediately except where `isDown`. Returns the rows sampled at each sample number. */
function drive(
  count: number,
  until: number,
  isDown: (row: number, n: number) => boolean,
  faultAt = -1,
  pace = 1,
) {
  const changes: number[] = [];
  let n = 0;
  const turns = takeTurns(plannedRows(count, pace), () => changes.push(n));
  const fired: number[][] = [];
  for (; n < until; n++) {
    const now: number[] = [];
    if (n === faultAt) turns.sampleAtFullRate(n * EVERY_MS);
    for (let row = 0; row < count; row++) {
      const nowMs = n * EVERY_MS + row;
      if (turns.isIdle(row, n, nowMs)) continue;
      turns.fired(row, n, nowMs);
      turns.settled(row, n, !isDown(row, n), nowMs + 1);
      now.push(row);
    }
    fired.push(now);
  }
  return { fired, changes };
}

describe("takeTurns", () => {
  test("while healthy, members are sampled one at a time in rotation", () => {
    const { fired, changes } = drive(3, 9, () => false);
    expect(fired.slice(3)).toEqual([[0], [1], [2], [0], [1], [2]]);
    expect(changes).toEqual([]);
  });

  test("a fast probe sends only every second sample until a fault", () => {
    const { fired } = drive(3, 400, () => false, 100, 2);
    expect(fired.slice(6, 12)).toEqual([[0], [], [1], [], [2], []]);
    expect(fired.slice(100, 249).every((now) => now.length === 3)).toBe(true);
    expect(fired.slice(254).flat()).toHaveLength(73);
  });

  test("after a fault, every member is sampled every time for three seconds", () => {
    const { fired } = drive(3, 400, () => false, 100);
    expect(fired.slice(100, 249).every((now) => now.length === 3)).toBe(true);
    expect(fired[99]).toHaveLength(1);
    expect(fired.slice(253).every((now) => now.length === 1)).toBe(true);
  });

  test("a member that is down is sampled every time, and the others share its turns", () => {
    const { fired, changes } = drive(3, 400, (row, n) => row === 1 && n >= 50 && n < 200);
    expect(fired.slice(60, 200).every((now) => now.length === 2 && now.includes(1))).toBe(true);
    expect(changes).toHaveLength(2);
    expect(changes[1]).toBe(200);
    expect(fired.slice(360).every((now) => now.length === 1)).toBe(true);
  });

  test("a slow sample triggers full-rate sampling of its member in every probe, before it fails", () => {
    const plans = [
      ...plannedRows(3),
      ...plannedRows(3).map((row) => ({ ...row, row: row.row + 3, probe: "r" })),
    ];
    const turns = takeTurns(plans, () => undefined);
    turns.fired(1, 0, 0);
    expect([0, 1, 2, 3].map((n) => turns.isIdle(4, n, 200 + n)).includes(true)).toBe(true);
    turns.isIdle(1, 13, 260);
    expect([14, 15, 16, 17].map((n) => turns.isIdle(4, n, n * EVERY_MS))).toEqual([
      false,
      false,
      false,
      false,
    ]);
  });

  test("under any outages, every turn is sampled and no row skips three turns", async () => {
    const outage = record({
      row: integer({ min: 0, max: 6 }),
      from: integer({ min: 0, max: 500 }),
      length: integer({ min: 1, max: 200 }),
    });
    await assert(
      property(
        constantFrom(2, 3, 4, 5, 7),
        constantFrom(1, 2, 3),
        array(outage, { maxLength: 6 }),
        (count, pace, outages) => {
          const isDown = (row: number, n: number): boolean =>
            outages.some(
              (each) => each.row === row && n >= each.from && n < each.from + each.length,
            );
          const { fired } = drive(count, 900, isDown, -1, pace);
          expect(fired.every((now, n) => n % pace !== 0 || now.length > 0)).toBe(true);
          for (let row = 0; row < count; row++) {
            const numbers = fired.flatMap((now, n) => (now.includes(row) ? [n] : []));
            const gaps = numbers.slice(1).map((n, index) => n - (numbers[index] ?? 0));
            expect(Math.max(...gaps)).toBeLessThanOrEqual(Math.min(count, 3) * pace);
          }
        },
      ),
      { seed: 12, numRuns: 60 },
    );
  });
});
