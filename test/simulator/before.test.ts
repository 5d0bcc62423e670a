// A run is held to no worse than before its first fault, and to all that it promised to measure.
import { expect, test } from "vitest";
import type { Node, Pod } from "../../src/core/kube/objects.ts";
import { previewRun } from "../../src/runner/plan/preview.ts";
import { drill, listEvents } from "./drill.ts";
import { IMPERFECTIONS } from "./imperfections.ts";
import { workload } from "./model/objects.ts";
import { NEVER } from "./model/timers.ts";
import type { World } from "./model/world.ts";
import { loadShipped, registry } from "./playbooks.ts";
import type { Scenario } from "./simulate.ts";

const DRAIN = "workloads/node-drain";
const CRASH = "kubernetes/apiserver-crash";
const REAL = { environment: "staging", isApproved: true } as const;

function addAll(world: World): void {
  for (const add of Object.values(IMPERFECTIONS)) add(world);
}

/** Asks for more pods of "web" than the nodes can hold. */
function starveWeb(world: World): void {
  Object.assign(world.traits, { podsPerNode: 4 });
  world.cluster().kube.put("deployments", workload("demo", "web", { app: "web" }, 6));
}

/** What `plan` says of the cluster that a run has left. */
async function plan(name: string, scenario: Scenario) {
  const { world, target } = await drill(name, scenario);
  const shipped = await loadShipped(name, scenario.set);
  const request = { playbook: scenario.edit?.(shipped) ?? shipped, registry, target, seed: 1 };
  const { findings } = await world.clock.run(async () =>
    previewRun(request, await target.facts(NEVER), NEVER),
  );
  return findings.filter(({ guard }) => guard === "steady state");
}

test.each([DRAIN, CRASH, "kubernetes/restore", "etcd/leader-crash"])(
  "%s passes on an imperfect cluster, and names what was down",
  async (name) => {
    const run = await drill(name, { ...REAL, withKubernetes: true, prepare: addAll });
    expect(run.outcome, run.summary).toBe("passed");
    for (const named of ["cp-3 (cordoned)", "x-old (not ready)", "elsewhere/loop (0 of 1 pods)"])
      expect(run.summary).toContain(named);
  },
);

test("a node that is cordoned only during the drain still fails it", async () => {
  const run = await drill(DRAIN, {
    onEvent: ({ type }, { world }) =>
      void (type === "step.intent" && IMPERFECTIONS["a cordoned node"]?.(world)),
  });
  expect([run.outcome, run.summary]).toEqual(["failed", expect.stringContaining("is cordoned")]);
});

test("a workload that lacked pods must not end with fewer", async () => {
  const lose: Scenario["onEvent"] = ({ type }, { world }) => {
    if (type !== "step.intent") return;
    const { kube } = world.cluster();
    Object.assign(world.traits, { podsPerNode: 0 });
    const pod = kube.all<Pod>("pods").find(({ metadata }) => metadata.labels?.["app"] === "web");
    kube.drop("pods", "demo", pod?.metadata.name ?? "");
  };
  expect((await drill(CRASH, { prepare: starveWeb })).outcome).toBe("passed");
  const run = await drill(CRASH, { prepare: starveWeb, onEvent: lose });
  expect([run.outcome, run.summary]).toEqual(["failed", expect.stringContaining("demo/web")]);
});

test.each([DRAIN, "workloads/pod-loss", "workloads/node-loss"])(
  "%s and its plan refuse to take pods of a workload that lacks some",
  async (name) => {
    const run = await drill(name, { prepare: starveWeb });
    expect([run.outcome, listEvents(run, "step.intent")]).toEqual(["refused", []]);
    expect(run.summary).toMatch(/already lacks some: demo\/web \(\d of 6 pods\)/);
    expect(await plan(name, { prepare: starveWeb })).toMatchObject([{ ok: false }]);
  },
);

test("a team's own check still asks for everything, in the plan too", async () => {
  const steadyState = [{ assertion: "workloads-available", params: {}, withinMs: 5000 }];
  const scenario: Scenario = {
    prepare: addAll,
    edit: (playbook) => ({ ...playbook, steadyState }),
  };
  expect((await drill(CRASH, scenario)).outcome).toBe("refused");
  expect(await plan(CRASH, scenario)).toMatchObject([
    { ok: false, detail: expect.stringContaining("elsewhere/loop 0 of 1") },
  ]);
});

test("a workload that is still starting is waited for, and then has to stay", async () => {
  const run = await drill(CRASH, {
    traits: { habits: { slow: { startMs: 40_000 } } },
    before: ({ world }) =>
      void world.cluster().kube.put("deployments", workload("demo", "slow", { app: "slow" }, 1)),
  });
  expect([run.outcome, listEvents(run, "down.before")]).toEqual(["passed", []]);
});

test("a node that forwards nothing is named, and fails the drain that moves pods to it", async () => {
  const letPodsOn = (world: World) => {
    const { kube } = world.cluster();
    for (const node of kube.all<Node>("nodes"))
      kube.put("nodes", { ...node, spec: { ...node.spec, taints: [] } } as Node);
  };
  const scenario = { set: { node: "w-1" }, prepare: letPodsOn };
  const healthy = await drill(DRAIN, scenario);
  expect(healthy.outcome).toBe("passed");
  expect(new Set(listEvents(healthy, "probe.placed").map(({ node }) => node)).size).toBe(3);
  const run = await drill(DRAIN, {
    ...scenario,
    traits: { nodesWithoutForwarding: ["cp-1"] },
    onEvent: ({ type }, { world }) =>
      void (
        type === "step.intent" && Object.assign(world.traits, { nodesWithoutForwarding: ["w-2"] })
      ),
  });
  expect(run.outcome).toBe("failed");
  expect(run.summary).toContain("requests to demo/web from cp-1, which already failed");
});

test("a Service that answers no pod refuses the run", async () => {
  const nodesWithoutForwarding = ["cp-1", "cp-2", "cp-3", "w-1", "w-2"];
  const run = await drill(DRAIN, { traits: { nodesWithoutForwarding } });
  expect([run.outcome, listEvents(run, "step.intent")]).toEqual(["refused", []]);
  expect(run.summary).toMatch(/requests already fail.*--set service=none/);
});

test.each([
  ["v1.34.4", "failed"],
  ["v1.35.1+k3s1", "passed"],
])("an election timeout of 5 s on %s: %s", async (version, outcome) => {
  const run = await drill("etcd/leader-crash", {
    ...REAL,
    withKubernetes: true,
    traits: { electionTimeoutMs: 5500 },
    prepare: (world) => {
      const { kube } = world.cluster();
      for (const server of kube.servers) kube.versions.set(server, version);
    },
  });
  expect(run.outcome === "passed", run.summary).toBe(outcome === "passed");
});
