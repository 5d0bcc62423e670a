// What the team has stopped is no leftover, and what a drill has stopped stays one.
import { expect, test } from "vitest";
import type { Residue } from "../../src/core/target/target.ts";
import { drill } from "./drill.ts";

const down: Residue = {
  kind: "component-down",
  what: "kubelet-x is down",
  fix: [],
  untraced: "worker",
};

function runWith(found: Residue, from: "run.started" | "step.injected") {
  return drill("etcd/leader-crash", {
    before: ({ target, events }) => ({
      target: {
        ...target,
        residue: async () => (events.some(({ type }) => type === from) ? [found] : []),
      },
    }),
  });
}

test("a worker under maintenance neither refuses nor fails a run", async () => {
  expect((await runWith({ ...down, harmless: true }, "run.started")).outcome).toBe("passed");
});

test("a kubelet that stopped during the run counts against it", async () => {
  const { outcome, summary } = await runWith({ ...down, harmless: true }, "step.injected");
  expect(outcome).not.toBe("passed");
  expect(summary).toContain(down.what);
});

test.each<Residue>([down, { ...down, harmless: true, untraced: "control-plane" }])(
  "an unsearched machine or a degraded control plane refuses, and advises no sweep: %j",
  async (found) => {
    const { outcome, summary } = await runWith(found, "run.started");
    expect(outcome).toBe("refused");
    expect(summary).not.toMatch(/leftover|sweep/);
  },
);
