import { expect, test } from "vitest";
import type { Adapters } from "../../src/runner/adapters.ts";
import { monoMs } from "../../src/util/clock.ts";
import { drill, listEvents } from "./drill.ts";
import { modelAdapters, type Scenario } from "./simulate.ts";

const busy = () => 0.9 * monoMs();

function onMachine(type: string, readCpuWaitMs: Required<Adapters>["readCpuWaitMs"]): Scenario {
  return {
    before: ({ world, target }) => ({
      target: { ...target, type },
      adapters: { ...modelAdapters(world), readCpuWaitMs },
    }),
  };
}

test.each([
  ["local", [0.9], busy],
  ["kind", [0.9], busy],
  ["local", [null], () => null],
  ["cluster", [], busy],
])("a %s target journals the pressure %j", async (type, expected, read) => {
  const run = await drill("etcd/leader-crash", onMachine(type, read));
  expect([...new Set(listEvents(run, "cpu.pressure").map(({ share }) => share))]).toEqual(expected);
  expect(run.outcome).toBe("passed");
});

test("a slow election fails on a busy machine too", async () => {
  const run = await drill("etcd/leader-crash", {
    ...onMachine("local", busy),
    traits: { electionTimeoutMs: 5500 },
  });
  expect(run.outcome).toBe("failed");
});
