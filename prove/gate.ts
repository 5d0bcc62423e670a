// Measures the regression gate's two error rates on real runs of etcd/leader-crash. With --count 0, it
// judges the stored runs again.
import { writeFileSync } from "node:fs";
import { loadavg } from "node:os";
import { toGateRun } from "../src/features/gate/report/gate-run.ts";
import { tempCli } from "../test/e2e/support/cli.ts";
import {
  type MeasuredRun,
  measureRates,
  RUNS_FILE,
  readMeasuredRuns,
} from "../test/support/gate-rates.ts";
import { prove } from "./result.ts";

const DRAWS = 10_000;
const MAX_FALSE_ALARMS = 0.02;
const MIN_CAUGHT = 0.9;

async function drill(electionMs: number): Promise<MeasuredRun> {
  await using cli = tempCli();
  const up = await cli.run(["up", "--name", "lab", `--etcd-arg=--election-timeout=${electionMs}`]);
  if (up.code !== 0) throw new Error(up.stderr);
  await cli.run(["run", "--target", "local:lab", "etcd/leader-crash"]);
  const { hasPassed, readings } = toGateRun(cli.record());
  return { electionMs, load: Number(loadavg()[0]?.toFixed(1)), hasPassed, readings };
}

async function measureRuns(count: number): Promise<readonly MeasuredRun[]> {
  const runs: MeasuredRun[] = [];
  // In turn, so that whatever else the machine does hits both kinds.
  for (let round = 1; round <= count; round++) {
    for (const electionMs of [1000, 2000]) {
      runs.push(await drill(electionMs));
      console.log(`${round} of ${count}: ${JSON.stringify(runs.at(-1))}`);
    }
  }
  return runs;
}

await prove("gate", 60, async ({ count: wanted, random, isKept }) => {
  const runs = wanted === 0 ? readMeasuredRuns() : await measureRuns(wanted);
  const count = runs.length / 2;
  if (isKept) writeFileSync(RUNS_FILE, runs.map((run) => `${JSON.stringify(run)}\n`).join(""));
  const percent = (share: number): string => `${(share * 100).toFixed(1)} %`;
  const rates = [
    { baseline: 5, now: 5 },
    { baseline: 20, now: 5 },
    { baseline: 20, now: 3 },
  ]
    .filter(({ baseline, now }) => baseline + now <= count)
    .map((sizes) => ({ ...sizes, ...measureRates(runs, sizes, DRAWS, random) }));
  const { falseAlarms, caught } = rates[0] ?? { falseAlarms: 1, caught: 0 };
  const loads = runs.map(({ load }) => load).toSorted((a, b) => a - b);
  return {
    figures: [
      `in fives: ${percent(falseAlarms)} false alarms (goal: at most 2 %), and ${percent(caught)} caught (goal: at least 90 %)`,
      `${count} runs of each kind, of which ${runs.filter(({ hasPassed }) => !hasPassed).length} in all did not pass; the machine's load average was ${loads[0]} to ${loads.at(-1)}`,
    ],
    table: [
      ["baseline runs", "new runs", "false alarms", "caught", "false alarms in consecutive runs"],
      ...rates.map((each) => [
        String(each.baseline),
        String(each.now),
        percent(each.falseAlarms),
        percent(each.caught),
        `${each.inOrder.alarms} of ${each.inOrder.gates}`,
      ]),
    ],
    failures: [
      ...(falseAlarms <= MAX_FALSE_ALARMS ? [] : [`${percent(falseAlarms)} false alarms in fives`]),
      ...(caught >= MIN_CAUGHT ? [] : [`only ${percent(caught)} caught in fives`]),
    ],
  };
});
