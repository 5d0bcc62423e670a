// The gate's error rates on the real runs that `npm run prove:gate` measured.
import { expect, test } from "vitest";
import { measureRates, readMeasuredRuns } from "../../../../test/support/gate-rates.ts";
import { seededRandom } from "../../../util/random.ts";

const RUNS = readMeasuredRuns();

test.each([
  { baseline: 5, draws: 1500 },
  { baseline: 20, draws: 2000 },
])(
  "five runs against $baseline raise at most 2 % false alarms, and catch 90 % of doubled timeouts",
  ({ baseline, draws }) => {
    const rates = measureRates(RUNS, { baseline, now: 5 }, draws, seededRandom(1));
    expect(rates.falseAlarms).toBeLessThanOrEqual(0.02);
    expect(rates.caught).toBeGreaterThanOrEqual(0.9);
  },
);
