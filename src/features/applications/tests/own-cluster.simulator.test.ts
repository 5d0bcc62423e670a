// An application is drilled where it runs: inside its namespaces, and without harm to what is fragile.

import { describe, expect, test } from "vitest";
import { drill, listEvents } from "../../../../test/simulator/drill.ts";
import { addCart, forbidDisruptions } from "../../../../test/simulator/model/objects.ts";
import type { World } from "../../../../test/simulator/model/world.ts";
import { loadShipped, registry } from "../../../../test/simulator/playbooks.ts";
import type { Scenario } from "../../../../test/simulator/simulate.ts";
import type { Pod, Workload } from "../../../core/kube/objects.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { requiredPermissions } from "../../../runner/guards/permissions.ts";

const EVICTION = "own-cluster/pod-eviction";
const DEPLOY = "own-cluster/deploy";

function addFragile(world: World): void {
  addCart(world.cluster(), "deployments", "cart");
  addCart(world.cluster(), "statefulsets", "ledger");
}

function addNeighbour(world: World): void {
  const { kube } = world.cluster();
  const web = findWeb(world);
  kube.put("deployments", { ...web, metadata: { namespace: "next-door", name: "web" } });
}

function findWeb(world: World): Workload {
  const web = world
    .cluster()
    .kube.all<Workload>("deployments")
    .find(({ metadata }) => metadata.name === "web");
  if (web === undefined) throw new Error("the model has no Deployment web");
  return web;
}

/** Runs a playbook, and lists the workloads that lost a pod. */
async function run(name: string, scenario: Scenario = {}) {
  const listPods = (world: World) => world.cluster().kube.all<Pod>("pods");
  let before: readonly Pod[] = [];
  const result = await drill(name, {
    ...scenario,
    before: (stage) => {
      before = listPods(stage.world);
      return scenario.before?.(stage);
    },
  });
  const left = new Set(listPods(result.world).map(({ metadata }) => metadata.uid));
  const gone = before
    .filter(({ metadata }) => !left.has(metadata.uid))
    .map(({ metadata }) => `${metadata.namespace}/${metadata.labels?.["app"]}`);
  const record = printRecord(foldRun(result.events, { head: "", problem: null }));
  const rows = Object.fromEntries(
    (record.workloads ?? []).map((row) => [row.name, `${row.verdict}: ${row.measured}`]),
  );
  return { ...result, record, gone, rows, hit: [...new Set(gone)].toSorted() };
}

describe("evictions", () => {
  test("they spare and list what is fragile, and leave a neighbour alone", async () => {
    const { outcome, hit, rows } = await run(EVICTION, {
      prepare: (world) => {
        addFragile(world);
        addNeighbour(world);
      },
    });
    expect(outcome).toBe("passed");
    expect(hit).toEqual(["demo/web"]);
    expect(rows).toEqual({
      "demo/web": expect.stringMatching(/^met/),
      "demo/cart": "inconclusive: spared: it has one replica",
      "demo/ledger": "inconclusive: spared: it has a data volume",
    });
  });

  test.each([
    ["demo/*", ["demo/web"], "passed"],
    ["all,cart", ["demo/cart", "demo/web"], "failed"],
  ])("with workloads=%s, they hit %j", async (workloads, hit, outcome) => {
    const traits = { podStartMs: 8000 };
    expect(await run(EVICTION, { set: { workloads }, traits, prepare: addFragile })).toMatchObject({
      hit,
      outcome,
    });
  });

  test("a pod that asks not to be evicted is spared", async () => {
    const { hit, summary } = await run(EVICTION, {
      before: ({ world }) => {
        const { kube } = world.cluster();
        const annotations = { "karpenter.sh/do-not-disrupt": "true" };
        for (const pod of kube.all<Pod>("pods"))
          kube.put("pods", { ...pod, metadata: { ...pod.metadata, annotations } });
      },
    });
    expect([hit, summary]).toEqual([[], expect.stringContaining("asks not to evict it")]);
  });

  test("a selection of fragile workloads alone is refused", async () => {
    const { hit, summary } = await run(EVICTION, {
      set: { workloads: "all,-web" },
      prepare: addFragile,
    });
    expect(hit).toEqual([]);
    expect(summary).toContain("Every selected workload is spared");
  });

  test("a budget that allows none is respected, and fails its workload", async () => {
    const { outcome, hit, record } = await run(EVICTION, {
      prepare: (world) => forbidDisruptions(world.cluster()),
    });
    expect([outcome, hit]).toEqual(["failed", []]);
    expect(record.workloads?.[0]?.causes.map(({ id }) => id)).toEqual(["blocking-budget"]);
  });

  test("they stop at the first pod that is not replaced", async () => {
    const { outcome, gone } = await run(EVICTION, {
      set: { replaceWithin: "30s" },
      traits: { podStartMs: 3_600_000 },
      before: ({ world }) => world.cluster().kube.drop("poddisruptionbudgets", "demo", "web"),
    });
    expect([outcome, gone]).toEqual(["failed", ["demo/web"]]);
  });
});

test("a crash spares what is fragile", async () => {
  const result = await run("own-cluster/replica-crash", { prepare: addFragile });
  const killed = listEvents(result, "step.intent").flatMap(({ breaks }) => breaks);
  expect(killed).toMatchObject([{ op: "container.kill", pod: expect.stringMatching(/^web/) }]);
});

describe("namespaces", () => {
  test("a run without any is refused", async () => {
    const { outcome, summary } = await run(EVICTION, { set: { namespaces: "" } });
    expect([outcome, summary]).toEqual(["refused", expect.stringContaining("--set namespaces=")]);
  });

  test("a fault of a node is refused", async () => {
    const { outcome, summary } = await run("application/worker-drain", {
      edit: (playbook) => ({
        ...playbook,
        namespaces: ["demo"],
        canaries: { ...playbook.canaries, namespace: "demo" },
      }),
    });
    expect([outcome, summary]).toEqual([
      "refused",
      expect.stringContaining("can reach pods outside"),
    ]);
  });

  test("no permission reaches the workloads of other namespaces", async () => {
    const playbook = await loadShipped(EVICTION, { namespaces: "shop,pay" });
    const places = requiredPermissions(playbook, registry, false)
      .filter(({ on }) => /^(?:pods|services|deployments|events|configmaps|secrets)/.test(on))
      .map(({ namespace }) => namespace);
    expect(new Set(places)).toEqual(new Set(["shop", "pay"]));
  });
});

describe("a team's deploy command", () => {
  test("gives the changed workloads a verdict, and lists the others", async () => {
    const { outcome, rows } = await run(DEPLOY, { prepare: addFragile });
    expect(outcome).toBe("passed");
    expect(rows).toMatchObject({
      "demo/web": expect.stringMatching(/^met/),
      "demo/cart": "inconclusive: not changed",
    });
  });

  test("is inconclusive if it changes no pod template", async () => {
    const { outcome, summary } = await run(DEPLOY, { set: { command: "true" } });
    expect([outcome, summary]).toEqual([
      "inconclusive",
      expect.stringContaining("changed no pod template"),
    ]);
  });

  test("fails if the new pods never become ready", async () => {
    const { outcome, rows } = await run(DEPLOY, {
      set: { rolloutWithin: "1m" },
      traits: { podStartMs: 3_600_000 },
    });
    expect([outcome, rows["demo/web"]]).toEqual(["failed", "missed: rollout stuck"]);
  });
});
