// A cut that stands in for a node's loss takes it out of load balancers. Any other cut warns.
import { expect, test } from "vitest";
import type { Service } from "../../src/core/kube/objects.ts";
import { planDigestV1 } from "../../src/runner/plan/digest-v1.ts";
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

test("a lost worker's entrances are closed, except under a plan of 0.5, which warns", async () => {
  const runWith = (approvedPlan: string | null) =>
    drill("managed/worker-partition", {
      prepare,
      before: ({ target }) => ({
        approvedPlan,
        target: { ...target, describe: (op) => ("closesEntrances" in op ? "closes" : op.op) },
      }),
    });
  const run = await runWith(null);
  expect(readCut(run)).toEqual({ closes: true, warns: false });

  const plan = JSON.stringify(listEvents(run, "plan.resolved")[0]?.plan);
  const old = await runWith(planDigestV1(JSON.parse(plan.replace('"closes"', '"network.cut"'))));
  expect([old.outcome, readCut(old)]).toEqual(["passed", { closes: false, warns: true }]);
});
