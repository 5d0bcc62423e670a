import { expect, test } from "vitest";
import { SHOT } from "../core/probe.ts";
import type { ProbeRow, Shot } from "../core/records/event.ts";
import { liveProbes } from "./live.ts";

const row: ProbeRow = { row: 0, probe: "p", type: "api-read", endpoint: "front", everyMs: 100, deadlineMs: 1000, t0Ms: 0 };
const shots = (from: number, to: number, code: Shot[1]): readonly Shot[] =>
  Array.from({ length: to - from }, (_, n): Shot => [from + n, code, 1]);

test("good since the first answer after an outage", () => {
  const live = liveProbes();
  live.start([row], 0);
  live.samples(0, shots(0, 10, SHOT.ok));
  live.samples(0, shots(10, 60, SHOT.refused));
  expect(live.goodSinceMs("p", 6000)).toBeNull();
  live.samples(0, shots(60, 80, SHOT.ok));
  expect(live.goodSinceMs("p", 8000)).toBe(6001);
});

test("a stall of ours near the end of an outage does not hide the outage", () => {
  const live = liveProbes();
  live.start([row], 0);
  live.samples(0, shots(0, 10, SHOT.ok));
  live.samples(0, shots(10, 57, SHOT.refused));
  live.stalled(5650, 5950);
  live.samples(0, shots(60, 80, SHOT.ok));
  expect(live.goodSinceMs("p", 8000)).toBe(6001);
});

test("a stall while all is well is no outage", () => {
  const live = liveProbes();
  live.start([row], 0);
  live.samples(0, shots(0, 10, SHOT.ok));
  live.stalled(950, 3000);
  live.samples(0, shots(31, 50, SHOT.ok));
  expect(live.goodSinceMs("p", 5000)).toBe(0);
});

test("a long stall may hide an interruption: what is proved good lies before or after it", () => {
  const live = liveProbes();
  live.start([row], 0);
  live.samples(0, shots(0, 20, SHOT.ok));
  live.stalled(1950, 3000);
  live.samples(0, shots(30, 40, SHOT.ok));
  expect(live.provedGoodMs("p")).toBe(1901);
  live.samples(0, shots(40, 60, SHOT.ok));
  expect(live.provedGoodMs("p")).toBe(2900);
  live.samples(0, shots(60, 70, SHOT.refused));
  live.samples(0, shots(70, 80, SHOT.ok));
  expect(live.provedGoodMs("p")).toBe(900);
});

test("at a gentle pace one shot that fails on every endpoint is an interruption", () => {
  const live = liveProbes();
  live.start(
    [0, 1].map((row) => ({ row, probe: "p", type: "api-read", endpoint: `e${row}`, everyMs: 1000, deadlineMs: 1000, t0Ms: 0 })),
    0,
  );
  live.samples(0, [
    [0, SHOT.ok, 1],
    [1, SHOT.other, 1],
  ]);
  expect(live.goodSinceMs("p", 1100)).toBe(0);
  live.samples(1, [[1, SHOT.other, 1]]);
  expect(live.goodSinceMs("p", 1100)).toBeNull();
  live.samples(0, [[2, SHOT.ok, 1]]);
  expect(live.goodSinceMs("p", 2100)).toBe(2000);
});
