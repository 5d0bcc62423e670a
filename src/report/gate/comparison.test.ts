// The gate's error rates on the real runs that `npm run prove:gate` measured.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type MeasuredRun, measureRates, RUNS_FILE } from "../../../test/support/gate-rates.ts";
import { seededRandom } from "../../util/random.ts";

const RUNS = readFileSync(RUNS_FILE, "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line) as MeasuredRun);

// The goal of 90 % is missed in fives: see docs/explanation/trust.md.
test.each([
  { baseline: 5, draws: 1500, minCaught: 0.7 },
  { baseline: 20, draws: 600, minCaught: 0.9 },
])(
  "five runs against $baseline raise at most 2 % false alarms, and catch $minCaught of doubled timeouts",
  ({ baseline, draws, minCaught }) => {
    const rates = measureRates(RUNS, { baseline, now: 5 }, draws, seededRandom(1));
    expect(rates.falseAlarms).toBeLessThanOrEqual(0.02);
    expect(rates.caught).toBeGreaterThanOrEqual(minCaught);
  },
);
