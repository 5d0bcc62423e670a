import { expect, test } from "vitest";
import { reports } from "../../../test/support/message-values.ts";
import { checkReady, readyCluster } from "../../../test/support/ready-cluster.ts";

/** Yields the value with each field replaced in turn. Only the first item of a list is visited. */
function* replaceEachField(value: unknown, by: unknown): Generator {
  if (typeof value !== "object" || value === null) return;
  for (const [key, inner] of Object.entries(value).slice(0, Array.isArray(value) ? 1 : undefined)) {
    for (const other of [by, ...replaceEachField(inner, by)])
      yield Array.isArray(value) ? value.with(0, other) : { ...value, [key]: other };
  }
}

test.each([[null], [undefined], [7], ["x"], [[null]], [{}]])(
  "no rule breaks on a field that is %j",
  async (odd) => {
    for (const [path, served] of Object.entries(readyCluster().api)) {
      for (const changed of replaceEachField(served, odd)) {
        const cluster = readyCluster();
        cluster.api[path] = changed;
        await expect(
          checkReady(cluster),
          JSON.stringify(changed).slice(0, 600),
        ).resolves.toHaveProperty("findings");
      }
    }
  },
);

test("a malformed object skips the rules that need its list, and the reason names the field", async () => {
  const cluster = readyCluster();
  cluster.api["/api/v1/services"] = [{ metadata: { name: "web" }, spec: { selector: null } }];
  const { notChecked, passed } = await checkReady(cluster);
  expect(notChecked).toContainEqual({
    rule: "webhooks",
    unread: true,
    why: reports("Service", "spec.selector", "KUBE_CALL_FAILED"),
  });
  expect(passed).toContain("nodes");
});
