import { expect, test } from "vitest";
import { drill } from "../../../test/simulator/drill.ts";
import { addCart } from "../../../test/simulator/model/objects.ts";
import { printedRun } from "../../../test/support/printed-run.ts";
import { findLead } from "../../core/records/finding.ts";

test("a drain that takes a Service's only pod names that as the cause", async () => {
  const { events } = await drill("workloads/node-drain", {
    set: { node: "w-1", rto: "5s" },
    traits: { podStartMs: 12_000 },
    prepare: (world) => addCart(world.cluster(), "deployments"),
  });
  const { findings } = printedRun(events, { head: "", problem: null });
  expect(findLead(findings)).toMatchObject({
    verdict: "missed",
    cause: "Likely cause: the fault took all ready pods of demo/cart (1 pod).",
    next: { text: expect.stringContaining("run replicas on other nodes") },
  });
});

test.each([
  ["20s", "longer than the limit"],
  ["4s", "what delayed the recovery after the undo"],
])("after a hold of %s, a missed limit of 5 s is put down to %s", async (hold, advice) => {
  const { events } = await drill("etcd/quorum-loss", {
    set: { hold, rto: "5s" },
    traits: { replayMs: 3000 },
  });
  const { findings } = printedRun(events, { head: "", problem: null });
  expect(findLead(findings)?.next?.text).toContain(advice);
});
