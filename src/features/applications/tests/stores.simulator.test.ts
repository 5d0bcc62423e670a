// Lost writes in deployed stores, over the runs of one command.
import { expect, test } from "vitest";
import {
  addStore,
  removeStore,
  runWithStore,
  type StoreScenario,
} from "../../../../test/simulator/stores.ts";
import type { FakeKube } from "../../../../test/support/fake-kube.ts";
import { createError } from "../../../core/errors.ts";
import type { Service } from "../../../core/kube/objects.ts";
import { say } from "../../../text/say.ts";

const ALL = [1, 100] as const;
const LAST_SECOND = [91, 100] as const;

function release(hook: (kube: FakeKube) => void): StoreScenario {
  return {
    traits: { releases: { new: { hook, replaces: ["web"] } } },
    set: { failedRequests: "9999" },
  };
}

test("one writer serves all runs, follows the pods, and leaks no password", async () => {
  const { calls, updates, records, last } = await runWithStore(["rolling-restart", "pod-crash"]);
  expect(calls).toEqual([
    "open",
    "start ip-of-queue",
    "check ip-of-queue",
    "check ip-of-queue",
    "close",
  ]);
  expect(updates.length).toBeGreaterThan(1);
  expect(JSON.stringify(updates)).toContain("opensesame");
  expect(JSON.stringify(records)).not.toContain("opensesame");
  expect(last?.row?.writes).toMatchObject({ acknowledged: 100, lost: 0 });
  expect(last?.ledgers).toMatchObject([{ probe: "demo/queue" }]);
  expect(last?.notShown.join(" ")).not.toContain("Data loss was not measured");
});

test.each([
  ["rolling-restart", "", ALL, "failed"],
  ["pod-crash", "", LAST_SECOND, "failed"],
  ["rolling-restart", "0s", LAST_SECOND, "failed"],
  ["rolling-restart", "1s", LAST_SECOND, "passed"],
  ["rolling-restart", "900ms", LAST_SECOND, "failed"],
  ["rolling-restart", "1h", ALL, "failed"],
  ["rolling-restart", "", "unreadable", "inconclusive"],
  ["rolling-restart", "0s", "unreadable", "inconclusive"],
  ["upgrade", "", "intact", "passed"],
  ["upgrade", "", LAST_SECOND, "failed"],
  ["upgrade", "2s", LAST_SECOND, "passed"],
  ["upgrade", "", "unreadable", "inconclusive"],
  ["upgrade", "", "writer died", "inconclusive"],
  ["rollback", "", LAST_SECOND, "failed"],
] as const)("%s with rpo=%s and rows %j is %s", async (name, rpo, reading, outcome) => {
  const { last } = await runWithStore([name], { set: { rpo }, readings: [reading] });
  expect(last?.outcome, last?.verdict).toBe(outcome);
  const verdict = { passed: "met", failed: "missed", inconclusive: "inconclusive" }[outcome];
  expect(last?.row?.verdict).toBe(verdict);
  if (outcome === "passed" && reading !== "intact") expect(last?.row?.isPartial).toBe(true);
});

test.each([
  ["deployments", "no-volume"],
  ["statefulsets", "no-persistence"],
] as const)("a failure shows the loss in one of the %s, with the cause %s", async (kind, id) => {
  const { last } = await runWithStore(["rolling-restart"], { kind, readings: [ALL] });
  expect(last?.verdict).toMatch(/lost 100 of 100 .*rows 1-100/);
  expect(last?.row).toMatchObject({ causes: [{ id }], writes: { lostRows: "1-100" } });
  expect(last?.findings?.[0]).toMatchObject({
    figure: "100 of 100 writes lost",
    next: { text: expect.stringContaining("caches=demo/queue") },
  });
});

test("a store that didn't restart gets no cause", async () => {
  const { last } = await runWithStore(["upgrade"], {
    ...release(() => undefined),
    readings: [ALL],
  });
  expect(last?.findings?.[0]?.cause).toContain("Cause not found");
});

test.each([
  ["unreadable", true],
  ["intact", false],
] as const)("a loss after %s rows may be an earlier drill's: %s", async (first, mayBe) => {
  const { last } = await runWithStore(["pod-crash", "rolling-restart"], { readings: [first, ALL] });
  expect(last?.row?.measured.includes("or an earlier one")).toBe(mayBe);
});

test.each<[string, StoreScenario, string | undefined]>([
  ["a profile", { type: "profile" }, undefined],
  ["a foreign kind cluster", { deployed: null }, undefined],
  ["a store that was applied by hand", { deployed: ["demo/web"] }, "unchecked"],
  ["a store that is left out", { set: { workloads: "all,-queue" } }, undefined],
  ["a cache", { set: { caches: "queue" } }, "cache"],
])("%s gets no writer", async (_name, scenario, status) => {
  const { calls, last } = await runWithStore(["upgrade"], scenario);
  expect([calls, last?.outcome, last?.row?.writes?.status]).toEqual([[], "passed", status]);
});

test("an RPO without a store can't pass", async () => {
  const { last } = await runWithStore(["rolling-restart"], { type: "profile", set: { rpo: "0s" } });
  expect(last?.outcome).toBe("inconclusive");
});

const noRows = (code: "TARGET_UNREACHABLE" | "GUARD_REFUSED" | "TARGET_LACKS_CAPABILITY") => ({
  startError: createError(code, say`${"no rows"}`, say`${"change that"}`),
});

test.each<[string, StoreScenario]>([
  ["refuses the login", noRows("TARGET_UNREACHABLE")],
  ["would have side effects", noRows("GUARD_REFUSED")],
  ["lacks the named Secret", { set: { stores: "queue:secret=none/password" } }],
  ["lacks the named Service", { set: { stores: "queue:service=none" } }],
])("a store that %s refuses the run before its fault", async (_name, scenario) => {
  const { last } = await runWithStore(["rolling-restart"], scenario);
  expect([last?.outcome, last?.steps]).toEqual(["refused", []]);
  expect(JSON.stringify(last)).toContain("--set caches=demo/queue");
});

test.each<[string, StoreScenario]>([
  ["runs in a mode without a count", noRows("TARGET_LACKS_CAPABILITY")],
  ["is a stand-in", { ...noRows("TARGET_UNREACHABLE"), isStandIn: true }],
])("a store that %s is named as not checked, and passes", async (_name, scenario) => {
  const { last } = await runWithStore(["upgrade"], { ...scenario, kind: "statefulsets" });
  expect(last).toMatchObject({ outcome: "passed", row: { isPartial: true } });
  expect(last?.row?.measured).toContain("no rows; change that");
  expect(last?.notChecked).toContainEqual({
    kind: "data",
    names: expect.arrayContaining(["demo/queue"]),
  });
});

test("the rows are checked after a rejected upgrade", async () => {
  const traits = { releases: { new: { rejection: "field is immutable" } } };
  const { last } = await runWithStore(["upgrade"], { traits, readings: [ALL] });
  expect(last?.row).toMatchObject({ verdict: "missed", writes: { lost: 100 } });
});

test.each([
  ["queue2", "deployments"],
  ["queue", "statefulsets"],
] as const)("the rows are sought in the successor %s among the %s", async (name, kind) => {
  const { calls, last } = await runWithStore(["upgrade"], {
    ...release((kube) => {
      removeStore(kube, "queue");
      addStore(kube, name, kind);
    }),
    readings: [ALL],
  });
  expect(calls).toEqual(["open", "start ip-of-queue", `check ip-of-${name}`, "close"]);
  expect(last?.row).toMatchObject({ verdict: "missed", writes: { lost: 100 } });
});

test.each([
  [[], "removed"],
  [["queue2", "queue3"], "unread"],
])("a store that gives way to %j is %s", async (names, status) => {
  const { last } = await runWithStore(
    ["upgrade"],
    release((kube) => {
      removeStore(kube, "queue");
      for (const name of names) addStore(kube, name);
    }),
  );
  expect(last?.workloads?.find(({ name }) => name === "demo/queue")?.writes).toEqual({ status });
});

test("a store that the upgrade adds gets rows before the next drill", async () => {
  const { calls, records } = await runWithStore(
    ["upgrade", "rolling-restart"],
    release((kube) => addStore(kube, "queue2")),
  );
  expect(calls.filter((call) => call.endsWith("2"))).toEqual([
    "start ip-of-queue2",
    "check ip-of-queue2",
  ]);
  const old = records[0]?.workloads?.find(({ name }) => name === "demo/queue");
  expect(old?.writes).toEqual({ status: "unchecked" });
  expect(old?.measured).toContain("may have moved to the new store demo/queue2");
});

test("the writes stop when the Service leads elsewhere", async () => {
  const { updates, last } = await runWithStore(
    ["upgrade"],
    release((kube) => {
      const spec = { selector: { app: "web" }, ports: [{ port: 6379 }] };
      kube.put("services", { metadata: { namespace: "demo", name: "queue" }, spec } as Service);
    }),
  );
  expect([updates, last?.row?.writes?.status]).toEqual([[null], "unread"]);
});

const restart = (set = {}): StoreScenario => ({ set: { failedRequests: "9999", ...set } });

test.each<[string, StoreScenario, string]>([
  ["without a volume", restart({ workloads: "all,-queue" }), "inconclusive"],
  ["with a volume", { ...restart({ workloads: "all,-queue" }), kind: "statefulsets" }, "passed"],
  ["as a cache", restart({ workloads: "all,-queue", caches: "queue" }), "passed"],
])("a left-out store that the release restarts %s is %s", async (name, scenario, outcome) => {
  const { last } = await runWithStore(["upgrade"], { ...scenario, showsImage: true });
  const data = last?.notChecked?.find(({ kind }) => kind === "data")?.names ?? [];
  expect(last?.outcome, last?.verdict).toBe(outcome);
  expect(data.includes("demo/queue")).toBe(name !== "as a cache");
});

const SHOP = { name: "shop:dev", digest: "", isLoaded: true };
const FLAGS = {
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { namespace: "demo", name: "flags" },
};

test.each<[string, StoreScenario["images"], object, string]>([
  ["shares the loaded tag", [SHOP], {}, "inconclusive"],
  ["names another tag", [{ ...SHOP, isUnused: true }], { changes: [FLAGS] }, "inconclusive"],
  ["changes only settings", [SHOP], { changes: [FLAGS] }, "passed"],
  ["was given no image", [{ ...SHOP, isLoaded: false }], {}, "passed"],
  ["was given the old build", [{ ...SHOP, replaces: ["shop"] }], {}, "passed"],
  ["replaces a pod", [SHOP], { replaces: ["web"] }, "passed"],
])("an upgrade that %s", async (_name, images = [], next, outcome) => {
  const traits = { releases: { new: { replaces: [], ...next } } };
  const { last } = await runWithStore(["upgrade"], { images, traits });
  expect(last?.outcome, last?.verdict).toBe(outcome);
  if (outcome !== "passed") expect(last?.verdict).toContain("shop:dev");
});
