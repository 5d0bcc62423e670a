import { expect, test } from "vitest";
import { simulate } from "../../../test/simulator/simulate.ts";

const ONLY_GUARDIAN = { nodes: [], guardian: ["process.start"] };
const ON_A_NODE = { nodes: ["m1"], guardian: [] };

test.for([
  { isInFleet: true, timers: ONLY_GUARDIAN, outcome: "refused" },
  { isInFleet: true, timers: ON_A_NODE, outcome: "passed" },
  { isInFleet: false, timers: ONLY_GUARDIAN, outcome: "passed" },
])("in a fleet: $isInFleet, with $timers, a fault is $outcome", async (wanted) => {
  using run = await simulate("etcd/leader-stop", {
    before: ({ target, home }) => ({
      target: { ...target, autoUndo: async () => wanted.timers },
      shell: { cwd: home, env: {}, isInFleet: wanted.isInFleet },
    }),
  });
  const isRefused = wanted.outcome === "refused";
  expect(run.outcome).toBe(wanted.outcome);
  expect(run.reasons.join().includes("only the fleet's own pod could undo")).toBe(isRefused);
  expect(run.events.some(({ type }) => type === "step.injected")).toBe(!isRefused);
});
