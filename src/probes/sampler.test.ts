import { array, assert, integer, property } from "fast-check";
import { describe, expect, it } from "vitest";
import { openLoop, TICK_MS } from "./sampler.ts";

/** Ticks as a healthy event loop would, until `untilMs`. */
function drive(sampler: ReturnType<typeof openLoop>, fromMs: number, untilMs: number) {
  const seen = { send: [] as string[], notSampled: [] as string[], stalls: 0 };
  let now = fromMs;
  while (now <= untilMs) {
    const step = sampler.advance(now);
    seen.send.push(...step.send.map((due) => `${due.row}:${due.n}`));
    seen.notSampled.push(...step.notSampled.map((due) => `${due.row}:${due.n}`));
    if (step.stall !== null) seen.stalls += 1;
    now = Math.max(now + 0.5, sampler.nextTickMs());
  }
  return seen;
}

describe("openLoop", () => {
  it("samples every row at its own rate, exactly when due", () => {
    const sampler = openLoop(
      [
        { t0Ms: 100, everyMs: 20 },
        { t0Ms: 105, everyMs: 50 },
      ],
      100,
    );
    const seen = drive(sampler, 100, 205);
    expect(seen.send).toEqual(["0:0", "1:0", "0:1", "0:2", "1:1", "0:3", "0:4", "0:5", "1:2"]);
    expect(seen.notSampled).toEqual([]);
    expect(seen.stalls).toBe(0);
  });

  it("skips samples that fell into a stall, judging each row separately", () => {
    const sampler = openLoop(
      [
        { t0Ms: 0, everyMs: 20 },
        { t0Ms: 0, everyMs: 200 },
      ],
      0,
    );
    drive(sampler, 0, 110);
    const step = sampler.advance(210);
    expect(step.stall).toMatchObject({ toMs: 210 });
    expect(step.notSampled.map((due) => `${due.row}:${due.n}`)).toEqual([
      "0:6",
      "0:7",
      "0:8",
      "0:9",
      "0:10",
    ]);
    // 90 ms is within the slow row's 200 ms interval, so its sample is sent and the delay adds to
    // its latency.
    expect(step.send.map((due) => `${due.row}:${due.n} due ${due.dueMs}`)).toEqual(["1:1 due 200"]);
    // We stalled for most of the sample, including its end.
    expect(sampler.overlapsStall(0, 100, 150)).toBe(true);
    // One sample ended before the stall, one began after it, and one row tolerates it.
    expect(sampler.overlapsStall(0, 0, 90)).toBe(false);
    expect(sampler.overlapsStall(0, 225, 300)).toBe(false);
    expect(sampler.overlapsStall(1, 100, 150)).toBe(false);
  });

  it("does not blame a timeout on a short stall at the start of the sample", () => {
    const sampler = openLoop([{ t0Ms: 0, everyMs: 20 }], 0);
    drive(sampler, 0, 110);
    sampler.advance(200);
    expect(sampler.overlapsStall(0, 100, 1100)).toBe(false);
    // But a stall at the deadline may have hidden the answer.
    expect(sampler.overlapsStall(0, 0, 195)).toBe(true);
  });

  it("treats lateness within the tolerance as jitter", () => {
    const sampler = openLoop([{ t0Ms: 0, everyMs: 5 }], 0);
    sampler.advance(0);
    const step = sampler.advance(24);
    expect(step.stall).toBeNull();
    expect(step.send).toHaveLength(4);
    expect(sampler.advance(24 + 5 + 21).stall).not.toBeNull();
  });

  it("accounts for every sample exactly once, however the ticks fall", async () => {
    await assert(
      property(
        array(integer({ min: 1, max: 300 }), { maxLength: 60 }),
        array(integer({ min: 1, max: 100 }), { minLength: 1, maxLength: 4 }),
        (pauses, rates) => {
          const sampler = openLoop(
            rates.map((everyMs) => ({ t0Ms: 0, everyMs })),
            0,
          );
          const seen = rates.map(() => [] as number[]);
          let now = 0;
          for (const pause of pauses) {
            now += pause;
            const step = sampler.advance(now);
            for (const due of [...step.send, ...step.notSampled]) seen[due.row]?.push(due.n);
          }
          for (const [row, everyMs] of rates.entries()) {
            const expected = pauses.length === 0 ? 0 : Math.floor(now / everyMs) + 1;
            expect(seen[row]).toEqual(Array.from({ length: expected }, (_, n) => n));
          }
        },
      ),
    );
  });

  it("asks for a tick at least every 10 ms", () => {
    const sampler = openLoop([{ t0Ms: 1000, everyMs: 1000 }], 0);
    sampler.advance(0);
    expect(sampler.nextTickMs()).toBe(TICK_MS);
  });
});
