// How long a fault outlives its runner, and what the report knows of that time.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { SAMPLE } from "../../src/core/probe.ts";
import type { Sample } from "../../src/core/records/event.ts";
import { MAX_SILENCE_MS } from "../../src/core/target/heartbeat.ts";
import { readJournal } from "../../src/journal/journal.ts";
import { foldRun } from "../../src/measure/fold/fold.ts";
import type { Adapters } from "../../src/runner/adapters.ts";
import { listActive } from "../../src/runner/state.ts";
import { crashAt, type RecordedRun, recordCrashPoints } from "./crash-points.ts";
import { listEvents } from "./drill.ts";
import { awaitTimers } from "./model/timers.ts";

async function crashUnderFault(run: RecordedRun, adapters?: Adapters, nth = -1) {
  const point = run.points.filter(({ after }) => after === "effect.checked").at(nth);
  if (point === undefined) throw new Error("no fault was proved");
  return await crashAt(run, point, adapters);
}

test.each([
  "managed/worker-partition",
  "managed/zone-partition",
  "managed/volume-node-partition",
  "dependencies/registry-outage",
])("the timers of %s fire soon after the runner dies", async (name) => {
  using run = await recordCrashPoints(name);
  const { world } = await crashUnderFault(run);
  const dueMs = [...world.cluster().state.timers.values()].map((timer) => timer.dueMs);
  expect(Math.max(...dueMs) - world.clock.monoMs()).toBeCloseTo(MAX_SILENCE_MS);
});

test("a site's cut waits for its deadline", async () => {
  using run = await recordCrashPoints("sites/postgres-failover");
  const { world } = await crashUnderFault(run, {}, 0);
  expect(world.clusters.flatMap(({ state }) => [...state.timers.values()])).toMatchObject([
    { watchesRunner: false, timer: { neverEarly: true } },
  ]);
});

test("the probing pod's late samples show the whole outage, and change no verdict", async () => {
  using run = await recordCrashPoints("managed/worker-partition");
  const row = listEvents(run, "probes.started")[0]?.rows.find(({ type }) => type === "service");
  const faultAtMs = listEvents(run, "step.injected")[0]?.faultAtMs;
  if (row === undefined || faultAtMs === undefined) throw new Error("nothing was measured");
  const first = Math.ceil((faultAtMs - row.t0Ms) / row.everyMs);
  const late = Array.from(
    { length: 600 },
    (_, n): Sample => [first + n, n < 400 ? SAMPLE.reset : SAMPLE.ok, 2],
  );
  const recoverWith = async (samples: readonly Sample[] | Error) => {
    const { recover, world } = await crashUnderFault(run, {
      drainProbe: async function* () {
        if (samples instanceof Error) throw samples;
        yield samples;
      },
    });
    await world.clock.run(() => awaitTimers(world.cluster()));
    const file = listActive(run.home)[0]?.journal ?? "";
    expect([await recover(), readdirSync(join(run.home, "active"))]).toEqual([[], []]);
    const journal = readJournal(file);
    return foldRun(journal.events, journal);
  };
  const without = await recoverWith(new Error("the pod is gone"));
  expect(without.notes.at(-1)?.text).toMatch(/could not collect .* the pod is gone/);
  const collected = await recoverWith(late);
  expect(collected.customers?.[0]?.outages).toMatchObject([{ failed: 400 }]);
  expect(collected.steps[0]?.endedEarlyAtMs).toBeGreaterThan(faultAtMs);
  expect(JSON.stringify(collected.reasons)).not.toContain("delivered no samples");
  expect([collected.outcome, collected.objectives]).toEqual(["inconclusive", without.objectives]);
});
