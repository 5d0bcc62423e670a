import { expect, test } from "vitest";
import { row } from "../../../test/support/synthetic-run.ts";
import { inVirtualTime } from "../../../test/support/virtual-clock.ts";
import { monoMs, sleep } from "../../util/clock.ts";
import { createRound } from "./round.ts";

const { signal } = new AbortController();
const rows = [row({ everyMs: 200, oneIn: 2, t0Ms: 50 })];

test.each([
  { baselineMs: 1000, thenMs: 10, wokenMs: 775, leftMs: 0 },
  { baselineMs: 235, thenMs: 10, wokenMs: 10, leftMs: 30 },
  { baselineMs: 1000, thenMs: 2700, wokenMs: 775, leftMs: 225 },
])("a fault $thenMs ms after a baseline of $baselineMs ms waits $leftMs ms for a round", (each) =>
  inVirtualTime(async () => {
    const woken: number[] = [];
    const round = createRound({ rows, expectFault: () => woken.push(monoMs()) }, monoMs);
    await round.awaitBaseline(each.baselineMs, signal);
    await sleep(each.thenMs, signal);
    expect([woken, round.leftMs()]).toEqual([[each.wokenMs], each.leftMs]);
  }),
);

test("probes that can't start their round early get all of it", () =>
  inVirtualTime(async () => {
    const round = createRound({ rows }, monoMs);
    await round.awaitBaseline(1000, signal);
    expect([monoMs(), round.leftMs()]).toEqual([1000, 225]);
  }));
