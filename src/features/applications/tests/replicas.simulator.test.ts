// A run waits for every workload's replicas, but no longer than it takes to judge them.
import { expect, test } from "vitest";
import { at, drill, listEvents } from "../../../../test/simulator/drill.ts";
import { addCart, addWorker, workload } from "../../../../test/simulator/model/objects.ts";
import type { Habit } from "../../../../test/simulator/model/traits.ts";
import type { World } from "../../../../test/simulator/model/world.ts";
import type { Scenario, SimulatedRun } from "../../../../test/simulator/simulate.ts";
import { listDeployedWorkloads, readApplication } from "../../../core/application/workloads.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Pod, Workload } from "../../../core/kube/objects.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { listLeftDown, rememberDown } from "../../../runner/down/remembered.ts";

const NEVER = new AbortController().signal;
const withWorker = (world: World) => addWorker(world.cluster());
const withStore = (world: World) => {
  addCart(world.cluster(), "statefulsets");
  withWorker(world);
};

/** `tookMs` counts from the fault, or else from the start. */
async function run(name: string, habits: Record<string, Habit>, scenario: Scenario = {}) {
  let fromMs = 0;
  const result = await drill(`application/${name}`, {
    prepare: withWorker,
    traits: { habits },
    ...scenario,
    onEvent: (event, stage) => {
      if (["run.started", "step.intent"].includes(event.type)) fromMs = stage.world.clock.monoMs();
      scenario.onEvent?.(event, stage);
    },
  });
  const settled = listEvents(result, "workload.settled");
  return {
    ...result,
    tookMs: result.world.clock.monoMs() - fromMs,
    statuses: Object.fromEntries(settled.map((each) => [each.workload, each.status])),
  };
}

function listChanges(result: SimulatedRun, name: string) {
  return listEvents(result, "pods.changed")
    .flatMap(({ changes }) => changes)
    .filter((each) => each.workload === name);
}

test("a healthy worker is restarted, and its pods are on record from before the fault", async () => {
  const result = await run("rolling-restart", {});
  expect([result.outcome, result.statuses["demo/worker"]]).toEqual(["passed", "steady"]);
  const states = listChanges(result, "demo/worker").map(({ state }) => state);
  expect(states.join(" ")).toMatch(/^ready gone (starting )+ready$/);
  const types = result.events.map(({ type }) => type);
  expect(types.indexOf("pods.changed")).toBeLessThan(types.indexOf("step.intent"));
});

test.each([
  ["pod-crash", "web", 1000],
  ["pod-crash", "worker", 6000],
  ["rolling-restart", "web", 1000],
  ["rolling-restart", "worker", 6000],
  ["worker-drain", "worker", 1000],
  ["worker-drain", "web", 1000],
])("%s decides within 90 s that %s crashes for good", async (name, app, crashesAfterMs) => {
  const result = await run(name, { [app]: { crashesAfterMs } });
  expect([result.outcome, result.statuses[`demo/${app}`]]).toEqual(["failed", "crash-looping"]);
  expect(result.statuses["default/db"]).toBe("steady");
  expect(result.tookMs).toBeLessThan(90_000);
});

test.each(["pod-crash", "rolling-restart"])(
  "%s passes a worker that crashes until its slow dependency is back",
  async (name) => {
    const result = await run(
      name,
      { cart: { startMs: 100_000 }, worker: { needs: "cart", without: "exits" } },
      {
        prepare: (world) => {
          withWorker(world);
          addWorker(world.cluster(), "cart");
        },
      },
    );
    expect([result.outcome, result.statuses["demo/worker"]]).toEqual(["passed", "steady"]);
    expect(listChanges(result, "demo/worker").at(-1)?.restarts).toBeGreaterThan(3);
  },
);

test.each([
  ["pod-crash", { workloads: "cart" }],
  ["rolling-restart", { failedRequests: "200" }],
])("%s with %o fails a client only if it never reconnects", async (name, set) => {
  const scenario = { prepare: withStore, set };
  const healthy = await run(name, { web: { needs: "cart" } }, scenario);
  const sick = await run(name, { web: { needs: "cart", without: "never-reconnects" } }, scenario);
  expect([healthy.outcome, sick.outcome]).toEqual(["passed", "failed"]);
  expect(sick.tookMs).toBeLessThan(120_000);
});

test.each(["rolling-restart", "pod-crash", "worker-drain"])(
  "%s passes beside a bare pod that nothing would restart",
  async (name) => {
    const spec = { nodeName: "w-1", restartPolicy: "Never" };
    const bare: Pod = { metadata: { namespace: "demo", name: "task" }, spec };
    const result = await run(
      name,
      {},
      { prepare: (world) => void world.cluster().kube.put("pods", bare) },
    );
    expect(result.outcome).toBe("passed");
    expect(listChanges(result, "demo/task").at(-1)?.restarts).toBe(0);
    expect(result.tookMs).toBeLessThan(30_000);
  },
);

test("lists stand in for a watch that never connects", async () => {
  const watch = () => ({ [Symbol.dispose]: () => undefined });
  const result = await run(
    "pod-crash",
    { worker: { crashesAfterMs: 1000 } },
    {
      before: ({ target }) => ({
        target: { ...target, kube: { ...(target.kube as KubeClient), watch } },
      }),
    },
  );
  expect(result.statuses).toMatchObject({ "demo/web": "steady", "demo/worker": "crash-looping" });
});

test("a run that is interrupted calls no workload steady", async () => {
  const result = await run(
    "pod-crash",
    {},
    { onEvent: at("step.injected", ({ interrupt }) => interrupt()) },
  );
  expect(new Set(Object.values(result.statuses))).toEqual(new Set(["unknown"]));
});

function release(world: World, name: string): void {
  const { kube } = world.cluster();
  const template = { metadata: { labels: { app: name }, annotations: { release: "2" } } };
  for (const each of kube.all<Workload>("deployments"))
    if (each.metadata.name === name)
      kube.put("deployments", { ...each, spec: { ...each.spec, template } } as Workload);
  world.cluster().react();
}

test("a drill picks its victims only after a rollout has ended", async () => {
  const result = await run(
    "pod-crash",
    { web: { startMs: 50_000 } },
    { before: ({ world }) => release(world, "web") },
  );
  expect(result.outcome).toBe("passed");
});

test("the drill after a crash loop is refused at once", async () => {
  const habits = { worker: { crashesAfterMs: 1000 } };
  const first = await run("rolling-restart", habits);
  const next = await run("pod-crash", habits, {
    prepare: (world) => {
      Object.assign(world.cluster().traits, { habits });
      withWorker(world);
    },
    before: ({ home }) => {
      for (const left of listLeftDown(first.home)) rememberDown(home, left);
    },
  });
  expect(next.outcome).toBe("refused");
  expect(next.summary).toContain("demo/worker are still down from an earlier drill");
  expect(next.tookMs).toBeLessThan(5000);
});

test("two kinds with one name are two workloads, and a minus spares both", async () => {
  const result = await run(
    "rolling-restart",
    {},
    {
      prepare: (world) =>
        void world.cluster().kube.put("statefulsets", workload("demo", "web", { app: "other" }, 1)),
    },
  );
  expect(result.statuses).toMatchObject({ "demo/web": "steady", "demo/web.statefulset": "steady" });
  const { kube } = result.world.cluster();
  const all = await listDeployedWorkloads(kube, NEVER);
  expect(all.map(({ name, pods }) => `${name} ${pods.length}`)).toEqual([
    "default/db 2",
    "demo/web 4",
    "demo/web.statefulset 1",
  ]);
  const rest = await readApplication(kube, "all,-web", NEVER, { includeWorkers: true });
  expect(rest.map(({ name }) => name)).toEqual(["default/db"]);
});

test("a worker whose surge pod finds no room is not tested, and fails nothing", async () => {
  const result = await run("rolling-restart", { worker: { hasNoRoomToSurge: true } });
  expect([result.outcome, result.statuses["demo/worker"]]).toEqual(["passed", "steady"]);
  const { workloads } = foldRun(result.events, { head: "", problem: null });
  expect(workloads?.find(({ name }) => name === "demo/worker")?.verdict).toBe("inconclusive");
  expect(result.tookMs).toBeLessThan(30_000);
});
