// suites/application judges each workload apart, and never passes one that it didn't test.
import { expect, test } from "vitest";
import { drill } from "../../../../test/simulator/drill.ts";
import { addCart, forbidDisruptions, workload } from "../../../../test/simulator/model/objects.ts";
import type { World } from "../../../../test/simulator/model/world.ts";
import { loadShipped } from "../../../../test/simulator/playbooks.ts";
import type { SimulatedRun } from "../../../../test/simulator/simulate.ts";
import type { Service } from "../../../core/kube/objects.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { splitByNode } from "../app/by-node.ts";

const SLOW = { podStartMs: 8000, tolerationMs: 300_000 };
/** The model's database has no Service, so its replicas decide. */
const DATABASE = { "default/db": "met" };
const withCart = (world: World) => addCart(world.cluster(), "deployments");

function readRecord({ events }: SimulatedRun) {
  return printRecord(foldRun(events, { head: "", problem: null }));
}

function listResults(run: SimulatedRun) {
  return Object.fromEntries(
    (readRecord(run).workloads ?? []).map(({ name, verdict, causes }) => [
      name,
      [verdict, ...causes.map(({ id }) => id)].join(" "),
    ]),
  );
}

function changeService(world: World, name: string, spec: Service["spec"]) {
  const { kube } = world.cluster();
  for (const service of kube.all<Service>("services").filter((one) => one.metadata.name === name))
    kube.put("services", { ...service, spec: { ...service.spec, ...spec } } as Service);
}

test("only the workload whose requests failed gets a cause", async () => {
  const run = await drill("application/worker-loss", { traits: SLOW, prepare: withCart });
  expect(run.outcome).toBe("failed");
  expect(listResults(run)).toEqual({
    ...DATABASE,
    "demo/cart": "missed one-replica",
    "demo/web": "met",
  });
});

test("a workload that the fault missed is not tested, so the run can't pass", async () => {
  const run = await drill("application/worker-loss", { set: { node: "w-2" }, prepare: withCart });
  expect(run.outcome).toBe("inconclusive");
  expect(listResults(run)).toEqual({ ...DATABASE, "demo/cart": "inconclusive", "demo/web": "met" });
  expect(run.summary).toContain("The fault did not reach a pod of demo/cart");
});

test("a bystander fails a run that takes it down, and is not tested in one that misses it", async () => {
  const withNode = (node: string) =>
    drill("application/worker-loss", {
      set: { node, workloads: "web", bystanders: "cart" },
      traits: SLOW,
      prepare: withCart,
    });
  const [hit, missed] = [await withNode("w-1"), await withNode("w-2")];
  expect([hit.outcome, missed.outcome]).toEqual(["failed", "passed"]);
  expect(listResults(hit)).toEqual({
    ...DATABASE,
    "demo/cart": "missed one-replica",
    "demo/web": "met",
  });
  expect(listResults(missed)).toEqual({
    ...DATABASE,
    "demo/cart": "inconclusive",
    "demo/web": "met",
  });
});

test("a workload that can't be asked is not tested, until it is left out", async () => {
  const prepare = (world: World) => {
    withCart(world);
    world.cluster().kube.put("deployments", workload("demo", "cart", { app: "cart" }, 2));
    changeService(world, "cart", { clusterIP: "None" });
  };
  const all = await drill("application/pod-crash", { prepare });
  expect(all.outcome).toBe("inconclusive");
  expect(all.summary).toContain('Could not test demo/cart: Service "demo/cart" is headless');
  const others = await drill("application/pod-crash", { prepare, set: { workloads: "all,-cart" } });
  expect(others.outcome).toBe("passed");
  expect(listResults(others)).toEqual({
    ...DATABASE,
    "demo/cart": "inconclusive",
    "demo/web": "met",
  });
});

test("a blocked drain fails the budget's workload, although no request failed", async () => {
  const run = await drill("application/worker-drain", {
    prepare: (world) => forbidDisruptions(world.cluster()),
  });
  expect(listResults(run)).toEqual({ ...DATABASE, "demo/web": "missed blocking-budget" });
  expect(readRecord(run).verdict).toMatch(/^Failed: .* the drain of w-1 did not finish/);
});

test.each([
  [{ workloads: "wbe" }, '"wbe" matches no workload'],
  [{ paths: "wbe=/cart" }, '"paths" names "wbe"'],
])("a misspelt name in %o refuses the run", async (set, message) => {
  const run = await drill("application/pod-crash", { set });
  expect(run.outcome).toBe("refused");
  expect(run.summary).toContain(message);
});

test("a Service without pods refuses the run, even beside one that works", async () => {
  const prepare = (world: World) => {
    withCart(world);
    changeService(world, "cart", { selector: { app: "typo" } });
  };
  const run = await drill("application/rolling-restart", { prepare });
  expect(run.outcome).toBe("refused");
  expect(run.summary).toContain("No pod matches the selector of demo/cart");
  const set = { workloads: "all,-demo/cart" };
  expect((await drill("application/rolling-restart", { prepare, set })).outcome).toBe("passed");
});

test("a restart is refused on a cluster that is not disposable", async () => {
  const planning = drill("application/rolling-restart", {
    environment: "staging",
    isApproved: true,
    edit: (playbook) => ({ ...playbook, environments: ["staging"] }),
  });
  await expect(planning).rejects.toMatchObject({
    cause: { code: "GUARD_REFUSED", message: expect.stringContaining("only on disposable") },
  });
});

test("workloads on different nodes get a run each", async () => {
  const run = await drill("application/pod-crash", {
    prepare: (world) => {
      withCart(world);
      addCart(world.cluster(), "deployments", "till");
    },
  });
  const signal = new AbortController().signal;
  const split = async (set = {}) => {
    const playbook = await loadShipped("application/worker-drain", set);
    const parts = await splitByNode(playbook, run.target, signal);
    return parts.map(({ parameters: { workloads, bystanders } }) =>
      `${workloads?.value} ${bystanders?.value}`.trim(),
    );
  };
  expect(await split()).toEqual([
    "default/db,demo/cart,demo/web demo/till",
    "demo/till default/db,demo/cart,demo/web",
  ]);
  expect(await split({ workloads: "all,-till" })).toEqual(["all,-till"]);
  expect(await split({ node: "w-1" })).toEqual(["all"]);
});

test("a time that a shortened timer decides says so beside the figure", async () => {
  const shortenedNodeGrace = { ms: 20_000, defaultMs: 50_000 };
  const run = await drill("application/worker-loss", {
    traits: { nodeGraceMs: 20_000 },
    before: ({ target }) => ({
      target: {
        ...target,
        facts: async (signal) => ({ ...(await target.facts(signal)), shortenedNodeGrace }),
      },
    }),
  });
  const { verdict, objectives, workloads = [] } = readRecord(run);
  expect(verdict).toContain("after 20 s instead of the usual 50 s");
  for (const { measured } of [
    ...objectives,
    ...workloads.filter(({ name }) => !(name in DATABASE)),
  ])
    expect(measured).toMatch(/^2\d.* \(timer shortened by 30 s\)$/);
});
