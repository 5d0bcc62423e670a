// A suite's limits for single workloads, and its known failures. web needs cart, which runs alone.
import { expect, test } from "vitest";
import { drill } from "../../../../test/simulator/drill.ts";
import { addCart, addWorker } from "../../../../test/simulator/model/objects.ts";
import type { Traits } from "../../../../test/simulator/model/traits.ts";
import { runWithStore } from "../../../../test/simulator/stores.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { readSuite } from "../../../playbook/suite.ts";
import { renderSummary } from "../../../report/run/document.ts";
import { testCases } from "../../../report/run/test-cases.ts";
import { ENGLISH } from "../../../text/say.ts";

const TERMINAL = { width: 100, color: false, language: ENGLISH };
const NEEDS_CART = { web: { needs: "cart" }, cart: { startMs: 20_000 } };
const LIMITED = "cart: { downFor: 60s }, web: { dependsOn: [cart] }";

function parse(workloads: string) {
  const suite = readSuite(
    `{ apiVersion: firedrill.dev/v2, kind: Suite, metadata: { name: s, title: S },
       spec: { playbooks: [p], workloads: { ${workloads} } } }`,
    "suite.yaml",
  );
  if (suite === null || "problems" in suite) throw new Error(JSON.stringify(suite));
  return suite.workloads;
}

async function run(name: string, workloads: string, traits: Partial<Traits> = {}) {
  const { events, outcome } = await drill(`application/${name}`, {
    set: name.startsWith("worker") ? { node: "w-1" } : {},
    traits: {
      habits: NEEDS_CART,
      tolerationMs: 300_000,
      releases: { new: { replaces: ["cart"] } },
      ...traits,
    },
    prepare: (world) => {
      addCart(world.cluster(), "statefulsets");
      if (workloads.includes("worker:")) addWorker(world.cluster());
    },
    edit: (playbook) => ({ ...playbook, workloads: parse(workloads) }),
  });
  const record = printRecord(foldRun(events, { head: "", problem: null }));
  const row = (wanted: string) => record.workloads?.find((each) => each.name === `demo/${wanted}`);
  return { outcome, record, row, screen: renderSummary(record, TERMINAL).replaceAll(/\s+/g, " ") };
}

test.each(["rolling-restart", "pod-crash", "worker-drain", "upgrade"])(
  "%s offers a limit, and passes with it",
  async (name) => {
    const before = await run(name, "");
    expect(before.outcome).toBe("failed");
    expect(before.row("cart")?.causes[0]?.text).toContain("demo/cart: { downFor: 60s }");
    const after = await run(name, "demo/cart: { downFor: 60s }, web: { dependsOn: [demo/cart] }");
    expect(after.outcome, after.screen).toBe("passed");
    expect(after.row("cart")).toMatchObject({ verdict: "met", limit: "60 s" });
    expect(after.row("web")).toMatchObject({ verdict: "met", isPartial: true });
    expect(after.row("web")?.measured).toContain("except while demo/cart was down");
  },
);

test.each([
  ["is too short", "cart: { downFor: 10s }, web: { dependsOn: [cart] }", "cart"],
  ["loosens no other workload", "cart: { downFor: 60s }", "web"],
  ["is a count", "cart: { failedRequests: 5 }, web: { failedRequests: 9999 }", "cart"],
  ["is no time", "cart: { failedRequests: 9999 }, web: { dependsOn: [cart] }", "web"],
])("a limit that %s fails", async (_, workloads, missed) => {
  const { outcome, record } = await run("rolling-restart", workloads);
  expect(outcome).toBe("failed");
  const names = record.workloads?.flatMap(({ name, verdict }) => (verdict === "met" ? [] : name));
  expect(names).toEqual([`demo/${missed}`]);
});

test("an outage that never ends has one row, and no limit is offered for it", async () => {
  const { outcome, screen } = await run("upgrade", "cart: { downFor: 10s }", {
    habits: {},
    releases: { new: { replaces: ["cart"], habits: { cart: { needs: "column" } } } },
  });
  expect([outcome, screen.match(/Outage: /g)?.length], screen).toEqual(["failed", 1]);
  expect(screen).not.toContain("downFor");
});

test("a dependency excuses no failure after its return", async () => {
  const habits = { ...NEEDS_CART, web: { needs: "cart", without: "never-reconnects" } } as const;
  const { outcome, row } = await run("upgrade", LIMITED, { habits });
  expect([outcome, row("cart")?.verdict, row("web")?.verdict]).toEqual(["failed", "met", "missed"]);
});

test.each([
  ["downFor: 60s", "passed"],
  ["downFor: 10s", "failed"],
  ["failedRequests: 2000", "passed"],
  ["failedRequests: 20", "failed"],
  ["downFor: 60s, drills: [application/rolling-restart]", "passed"],
  ["downFor: 60s, drills: [pod-crash]", "failed"],
  ["downUntilUndo: true", "failed"],
])("a restart with the known failure { %s } has %s, and is never met", async (bound, expected) => {
  const { outcome, record, row, screen } = await run(
    "rolling-restart",
    `cart: { accept: [{ ${bound}, reason: SHOP-12 }] }`,
    { habits: { cart: NEEDS_CART.cart } },
  );
  const isAccepted = expected === "passed";
  expect(outcome, screen).toBe(expected);
  expect(row("cart")?.verdict).toBe("missed");
  expect(record.objectives.at(-1)?.verdict).toBe("missed");
  expect(row("cart")?.accepted).toBe(isAccepted ? "SHOP-12" : undefined);
  expect(screen.includes("Accepted (SHOP-12)")).toBe(isAccepted);
  expect(record.verdict.includes("Accepted (SHOP-12)")).toBe(isAccepted);
  const problems = testCases(record).flatMap(({ problem }) => problem?.element ?? []);
  expect(problems).toEqual(isAccepted ? ["skipped", "skipped"] : ["failure", "failure"]);
});

test("a known failure covers no workload that stays down", async () => {
  const habits = { ...NEEDS_CART, web: { needs: "cart", without: "never-reconnects" } } as const;
  const workloads =
    "cart: { downFor: 60s }, web: { accept: [{ failedRequests: 999999, reason: x }] }";
  const { outcome, row } = await run("upgrade", workloads, { habits });
  expect([outcome, row("web")?.accepted]).toEqual(["failed", undefined]);
});

test("a workload that only its node's return brings back needs its own known failure", async () => {
  expect((await run("worker-loss", LIMITED)).outcome).toBe("failed");
  const counted = "cart: { accept: [{ failedRequests: 99999, reason: x }] }";
  expect((await run("worker-loss", counted, { habits: {} })).outcome).toBe("failed");
  const { outcome, row, screen } = await run(
    "worker-loss",
    "cart: { accept: [{ downUntilUndo: true, reason: local disk }] }, web: { dependsOn: [cart] }",
  );
  expect([outcome, row("cart")?.accepted], screen).toEqual(["passed", "local disk"]);
});

test.each([
  ["60s", "passed"],
  ["5s", "failed"],
])("a workload without requests that may be down for %s has %s", async (limit, expected) => {
  const workloads = `cart: { downFor: 60s }, worker: { downFor: ${limit} }`;
  const { outcome, row, screen } = await run("pod-crash", workloads, {
    habits: { worker: { startMs: 20_000 } },
  });
  expect(outcome, screen).toBe(expected);
  expect(row("worker")?.measured).toContain("without a ready pod");
});

test("a name that matches no workload stops the run before its fault", async () => {
  const { outcome, record, screen } = await run("pod-crash", "crat: { downFor: 60s }");
  expect([outcome, record.steps]).toEqual(["refused", []]);
  expect(screen).toContain("crat");
});

test.each([
  ["queue: { rpo: 0s }", "", "failed"],
  ["queue: { rpo: 5s }", "0s", "passed"],
  ["queue: { rpo: 0s, accept: [{ downFor: 1h, reason: x }] }", "", "failed"],
  ["web: { rpo: 0s }", "5s", "inconclusive"],
])("with %s and rpo=%s, a lost second of writes has %s", async (workloads, rpo, expected) => {
  const { last } = await runWithStore(["rolling-restart"], {
    workloads: parse(workloads),
    set: { rpo },
    readings: [[91, 100]],
  });
  expect(last?.outcome).toBe(expected);
});
