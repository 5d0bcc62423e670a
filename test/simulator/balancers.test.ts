// A cut that stands in for a node's loss takes it out of load balancers. Any other cut warns.
import { expect, test } from "vitest";
import type { Service } from "../../src/core/kube/objects.ts";
import { drill, listEvents } from "./drill.ts";
import type { Scenario, Stage } from "./simulate.ts";

const prepare: Scenario["prepare"] = (world) => {
  for (const { spec = {} } of world.cluster().kube.all<Service>("services"))
    Object.assign(spec, { type: "LoadBalancer" });
};

function readCut(run: Stage) {
  return {
    closes: "closesEntrances" in (listEvents(run, "step.intent")[0]?.breaks[0] ?? {}),
    warns: listEvents(run, "note").some(({ text }) => text.includes("load balancers")),
  };
}

test.each([
  ["one-worker", "all", true],
  ["one-worker", "control-planes", false],
  ["workers", "all", false],
])("a partition of %s from %s closes the entrances: %s", async (isolate, from, closes) => {
  const run = await drill("network/all-workers-partition", {
    prepare,
    edit: (playbook) => ({
      ...playbook,
      method: playbook.method.map((step) =>
        step.kind === "drill" ? { ...step, with: { isolate, from } } : step,
      ),
    }),
  });
  expect(readCut(run)).toEqual({ closes, warns: !closes });
});

test("a lost worker's entrances are closed", async () => {
  const run = await drill("managed/worker-partition", { prepare });
  expect(readCut(run)).toEqual({ closes: true, warns: false });
});
