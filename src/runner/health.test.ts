import { expect, test } from "vitest";
import { memoryTarget } from "../../test/support/memory-target.ts";
import { messageText } from "../text/say.ts";
import { waitUntilHealthy } from "./health.ts";

const never = new AbortController().signal;

test("a healthy target is reported with what was checked", async () => {
  const health = await waitUntilHealthy(memoryTarget({ kubernetes: "own" }), 0, never);
  expect(health.healthy).toBe(true);
  expect(messageText(health.because)).toMatch(
    /^3 members, \d+ components, \d+ nodes healthy, nothing left behind$/,
  );
});

test("a member that is down, a component that is down and a leftover are each named", async () => {
  const target = memoryTarget({ kubernetes: "own" });
  await target.perform({ op: "member.stop", member: "m2", how: "kill" }, never);
  await target.perform({ op: "component.stop", component: "scheduler-1", how: "kill" }, never);
  const health = await waitUntilHealthy(target, 0, never, 10);
  expect(health.healthy).toBe(false);
  expect(messageText(health.because)).toContain("etcd member m2 does not answer");
  expect(messageText(health.because)).toContain("scheduler-1 is not up");
});

test("an interruption ends the wait", async () => {
  const target = memoryTarget();
  await target.perform({ op: "member.stop", member: "m2", how: "kill" }, never);
  await expect(waitUntilHealthy(target, 0, AbortSignal.timeout(20), 60_000)).rejects.toThrow();
});

test("late keys from a finished run are removed, and other residue makes the target unhealthy", async () => {
  const memory = memoryTarget();
  const late = {
    kind: "filler-keys",
    what: "2 keys",
    fix: [{ op: "etcd.deletePrefix", prefix: "/firedrill/old/" } as const],
  };
  const aside = { kind: "data-aside", what: "data of m1 set aside", fix: [] };
  const removed = (): boolean =>
    memory.performed.some((op) => op.op === "etcd.deletePrefix" && op.prefix === "/firedrill/old/");
  expect(
    (
      await waitUntilHealthy(
        { ...memory, residue: async () => (removed() ? [] : [late]) },
        0,
        never,
        2_000,
      )
    ).healthy,
  ).toBe(true);
  expect(
    await waitUntilHealthy({ ...memory, residue: async () => [aside] }, 0, never, 10),
  ).toMatchObject({
    healthy: false,
    because: aside.what,
  });
});

test.each([
  ["2027-01-01T09:00:00Z", true],
  ["2027-01-01T11:00:00Z", false],
])("a node that went down at %s leaves the target healthy since 10:00: %s", async (at, healthy) => {
  const target = memoryTarget({ kubernetes: "own" });
  const conditions = [{ type: "Ready", status: "Unknown", lastTransitionTime: at }];
  const node = { metadata: { name: "old" }, status: { conditions } };
  await target.kube?.create("nodes", node, {}, never);
  const sinceMs = Date.parse("2027-01-01T10:00:00Z");
  expect(await waitUntilHealthy(target, sinceMs, never, 10)).toMatchObject({ healthy });
});
