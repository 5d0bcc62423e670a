// In your own project: npm install --save-dev vitest ./firedrill-*.tgz && npx --no vitest run
import { run, verify } from "firedrill";
import { expect, test } from "vitest";

test("etcd survives the loss of its leader", { timeout: 300_000 }, async ({ signal }) => {
  const result = await run("etcd/leader-crash", { retry: true, signal });
  expect(result.ok, result.summary).toBe(true);
  expect(result.objectives).toContainEqual(expect.objectContaining({ id: "nothing-lost", verdict: "met" }));
  expect(await verify(result.id)).toMatchObject({ ok: true });
});
