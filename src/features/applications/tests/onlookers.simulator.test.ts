import { expect, test } from "vitest";
import { drill } from "../../../../test/simulator/drill.ts";
import { addCart } from "../../../../test/simulator/model/objects.ts";
import type { World } from "../../../../test/simulator/model/world.ts";
import type { Service } from "../../../core/kube/objects.ts";

function addWorker(world: World) {
  addCart(world.cluster(), "deployments");
  const { kube } = world.cluster();
  for (const service of kube.all<Service>("services").filter((one) => one.metadata.name === "cart"))
    kube.put("services", {
      ...service,
      spec: { type: "ExternalName" },
    } as Service);
}

test("a run that breaks only a worker asks the onlookers, and passes without a limit", async () => {
  const run = await drill("application/pod-crash", {
    set: { workloads: "cart" },
    prepare: addWorker,
  });
  const placed = run.events.filter((event) => event.type === "probe.placed");
  expect(run.outcome, run.summary).toBe("passed");
  expect(placed.map(({ data }) => data.probe)).toEqual(["customers-others@demo/web"]);
});
