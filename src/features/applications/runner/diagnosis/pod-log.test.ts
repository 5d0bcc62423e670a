import { expect, test } from "vitest";
import { fakeKube } from "../../../../../test/support/fake-kube.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { readPodLog } from "./pod-log.ts";

test("of a long log, the errors at the fault and at the end are read, and no cut line", async () => {
  const fake = fakeKube();
  fake.put("pods", { metadata: { namespace: "shop", name: "web-0" } });
  const raw: KubeClient["raw"] = async (path) => {
    if (path.includes("sinceTime=1970-01-01T00:01:40"))
      return { status: 200, body: "error: first\n" };
    if (path.includes("tailLines")) return { status: 200, body: "error: last\n" };
    return { status: 200, body: `${"fine ".repeat(110_000)}\nerror: swordf` };
  };
  const traits = { name: "shop/web", container: "app" } as WorkloadTraits;
  const source = { kube: { ...fake, raw }, traits, faultAtMs: 100_000 };
  const log = await readPodLog(source, "web-0", new AbortController().signal);
  expect(log?.errors.map(({ text }) => text)).toEqual(["error: first", "error: last"]);
});
