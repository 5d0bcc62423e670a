import { expect, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import { findSparedPods } from "./staying-pods.ts";

async function listSpared(workloads: string): Promise<readonly string[]> {
  const kube = fakeKube();
  kube.put("pods", { metadata: { namespace: "shop", name: "web" } });
  kube.put("pods", { metadata: { namespace: "gateway-system", name: "proxy" } });
  kube.put("pods", { metadata: { namespace: "kube-system", name: "dns" } });
  const spared = await findSparedPods(kube, { workloads }, new AbortController().signal);
  return spared.map(({ pod }) => pod);
}

test.each([
  ["all", []],
  ["all,-gateway-system/*", ["gateway-system/proxy"]],
  ["kube-system/dns", ["shop/web"]],
])("with workloads=%s, a drain spares %j", async (workloads, spared) => {
  expect(await listSpared(workloads)).toEqual(spared);
});

test("a misspelt name is refused, since it would spare every workload", async () => {
  await expect(listSpared("wbe")).rejects.toMatchObject({ code: "NOTHING_PICKED" });
});
