import { expect, test } from "vitest";
import { pod } from "../../test/support/fake-components.ts";
import { fakeKube } from "../../test/support/fake-kube.ts";
import { runCheck } from "../../test/support/kube-checks.ts";
import type { KubeObject } from "../core/kube/objects.ts";

function check(kube: ReturnType<typeof fakeKube>, owners: string[], jobs: string[] = []) {
  const output = () => ({ node: "w-1", uids: [], owners, jobs });
  return runCheck(kube, "drain-complete", { from: "Drain it" }, { output });
}

test.each([
  ["shop", "w-1", "web", false, true],
  ["shop", "w-1", "other", true, true],
  ["kube-system", "w-1", "web", true, true],
  ["shop", "w-2", "web", true, false],
])(
  "a new pod in %s on %s, beside a Service for %s: passes %s, named %s",
  async (namespace, node, app, ok, isNamed) => {
    const kube = fakeKube();
    kube.put("pods", pod(namespace, "web-0", { app: "web" }, "StatefulSet", "web", node));
    kube.put("pods", pod(namespace, "agent-x", { app }, "DaemonSet", "agent", "w-1"));
    const service = { metadata: { namespace, name: app }, spec: { selector: { app } } };
    kube.put("services", service);
    const found = await check(kube, [`${namespace}/web`]);
    expect([found.ok, found.observed.includes(`${namespace}/web`)]).toEqual([ok, isNamed]);
  },
);

test.each([
  ["Failed", "True", "BackoffLimitExceeded", false],
  ["FailureTarget", "True", "PodFailurePolicy", false],
  ["Failed", "True", "DeadlineExceeded", false],
  ["Failed", "False", "", true],
  ["Complete", "True", "", true],
])("an evicted Job with %s=%s (%s) passes: %s", async (type, status, reason, ok) => {
  const kube = fakeKube();
  const metadata = { namespace: "shop", name: "billing" };
  kube.put("jobs", { metadata, status: { conditions: [{ type, status, reason }] } } as KubeObject);
  const found = await check(kube, [], ["shop/billing"]);
  expect([found.ok, found.unclear === true]).toEqual([ok, reason === "DeadlineExceeded"]);
});

test("a Job that is gone, and a step that is no drain, give no verdict", async () => {
  expect(await check(fakeKube(), [], ["shop/billing"])).toMatchObject({
    unclear: true,
    observed: expect.stringContaining("shop/billing is gone"),
  });
  expect(await runCheck(fakeKube(), "drain-complete", { from: "Wait" })).toMatchObject({
    ok: false,
    unclear: true,
  });
});

test("a pod that came back doesn't pass if Services can't be listed", async () => {
  const kube = fakeKube();
  kube.put("pods", pod("shop", "web-0", { app: "web" }, "StatefulSet", "web", "w-1"));
  const list: typeof kube.list = (resource, ...rest) =>
    resource === "services" ? Promise.reject(new Error("forbidden")) : kube.list(resource, ...rest);
  await expect(check({ ...kube, list }, ["shop/web"])).rejects.toThrow("forbidden");
});
