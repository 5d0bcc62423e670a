// Measures speed as ratios against a peer that alternates with Firedrill on the same machine, after
// a warm-up. On a shared machine, ratios and their ranges mean more than absolute times. Writes
// bench/results/latest.json with every raw point, and latest.md. The goals are in goals.ts.
//
//   npm run bench                      all groups; takes about two hours on two cores
//   npm run bench -- --only process    one group, or all with this prefix: process, experiment, growth, report, history, fleet, snapshot, database,
//                                      rebuild, defaults, observer, exercise, live-page, machines-off, relay, application, application-growth, predict-small, predict-large,
//                                      upgrade, drain-5, drain-1000

import { writeFileSync } from "node:fs";
import { arch, availableParallelism, platform } from "node:os";
import { parseArgs } from "node:util";
import { wallNow } from "../src/util/clock.ts";
import { applicationGroup, applicationGrowthGroup } from "./application.ts";
import { type Group, range } from "./compare.ts";
import { databaseGroup } from "./database.ts";
import { defaultsGroup } from "./defaults.ts";
import { drainFewGroup } from "./drain-few.ts";
import { drainManyGroup } from "./drain-many.ts";
import { exerciseGroup } from "./exercise.ts";
import { experimentGroup } from "./experiment.ts";
import { fleetGroup } from "./fleet.ts";
import { growthGroup } from "./growth.ts";
import { historyGroup } from "./history.ts";
import { livePageGroup } from "./live-page.ts";
import { machinesOffGroup } from "./machines-off.ts";
import { observerGroup } from "./observer.ts";
import { benchmarksPage } from "./page.ts";
import { predictGroup, predictLargeGroup } from "./predict.ts";
import { processGroup } from "./process.ts";
import { rebuildGroup } from "./rebuild.ts";
import { relayGroup } from "./relay.ts";
import { reportGroup } from "./report.ts";
import { readResults, type SavedResult, writeResults } from "./saved.ts";
import { snapshotGroup } from "./snapshot.ts";
import { upgradeGroup } from "./upgrade.ts";

const GROUPS: readonly Group[] = [
  processGroup,
  experimentGroup,
  defaultsGroup,
  exerciseGroup,
  livePageGroup,
  growthGroup,
  reportGroup,
  historyGroup,
  fleetGroup,
  snapshotGroup,
  databaseGroup,
  rebuildGroup,
  observerGroup,
  machinesOffGroup,
  relayGroup,
  applicationGroup,
  applicationGrowthGroup,
  upgradeGroup,
  predictGroup,
  predictLargeGroup,
  drainFewGroup,
  drainManyGroup,
];

const { values } = parseArgs({ options: { only: { type: "string" } } });
const chosen = GROUPS.filter(
  ({ name }) =>
    values.only === undefined || values.only.split(",").some((start) => name.startsWith(start)),
);
if (chosen.length === 0)
  throw new Error(
    `no group "${values.only}"; there are ${GROUPS.map(({ name }) => name).join(", ")}`,
  );

const machine = `${availableParallelism()} cores, ${platform()} ${arch()}, Node ${process.version}`;
let kept = readResults();
for (const group of chosen) {
  const unable = await group.unable();
  if (unable !== null) {
    console.error(`${group.name} is left out: ${unable}`);
    continue;
  }
  const results = await group.run((line) => console.error(line));
  const now = { at: wallNow().toISOString(), machine };
  // Keep earlier results of groups that were not rerun, with their dates.
  kept = [
    ...kept.filter((each) => each.group !== group.name),
    ...results.map((result) => ({ ...result, ...now })),
  ];
  write();
  for (const { name, ratios } of results) console.log(`${name}: ratio ${range(ratios, 2)}`);
}

function write(): void {
  const order = (result: SavedResult): number =>
    GROUPS.findIndex(({ name }) => name === result.group);
  const results = kept.toSorted((a, b) => order(a) - order(b));
  writeResults(results);
  writeFileSync(new URL("results/latest.md", import.meta.url), benchmarksPage(results));
}
