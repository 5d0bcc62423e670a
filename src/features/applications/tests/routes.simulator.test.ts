// Requests enter where users do, and Services that no client uses fail no run.
import { expect, test } from "vitest";
import { drill } from "../../../../test/simulator/drill.ts";
import { addCart, workload } from "../../../../test/simulator/model/objects.ts";
import type { World } from "../../../../test/simulator/model/world.ts";
import { modelAdapters, type SimulatedRun } from "../../../../test/simulator/simulate.ts";
import type { KubeObject } from "../../../core/kube/objects.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { say } from "../../../text/say.ts";

function findRow({ events }: SimulatedRun, name: string) {
  const { workloads = [] } = printRecord(foldRun(events, { head: "", problem: null }));
  return workloads.find((each) => each.name === name);
}

function addIngress(world: World) {
  const paths = [{ path: "/", backend: { service: { name: "web", port: { number: 80 } } } }];
  world.cluster().kube.put("ingresses", {
    metadata: { namespace: "demo", name: "web" },
    spec: { ingressClassName: "traefik", rules: [{ host: "shop.test", http: { paths } }] },
  } as KubeObject);
}

test.each([
  [1, "failed", "missed"],
  [3, "passed", "met"],
])(
  "behind a controller with %i replicas, a node's loss has %s",
  async (replicas, outcome, verdict) => {
    const run = await drill("application/worker-loss", {
      traits: { podStartMs: 8000, tolerationMs: 300_000 },
      prepare: (world) => {
        addIngress(world);
        addCart(world.cluster(), "deployments", "traefik");
        world
          .cluster()
          .kube.put("deployments", workload("demo", "traefik", { app: "traefik" }, replicas));
      },
    });
    expect([run.outcome, findRow(run, "demo/web")?.verdict]).toEqual([outcome, verdict]);
  },
);

test("a route without a controller is named, and leaves the outcome alone", async () => {
  const run = await drill("application/pod-crash", { prepare: addIngress });
  expect(run.outcome).toBe("passed");
  expect(findRow(run, "demo/web")?.untested).toEqual([
    expect.stringContaining("Ingress demo/web was not tested"),
  ]);
});

test.each([
  ["store", "failed"],
  ["store-peers", "passed"],
])("a drain that takes down the Service %s has %s", async (name, outcome) => {
  const run = await drill("application/worker-drain", {
    prepare: (world) => addCart(world.cluster(), "deployments", name),
  });
  expect(run.outcome).toBe(outcome);
});

test.each(["worker", "worker,-web"])("workloads=%s is judged by replicas", async (workloads) => {
  const run = await drill("application/rolling-restart", {
    set: { workloads },
    prepare: (world) =>
      void world
        .cluster()
        .kube.put("deployments", workload("demo", "worker", { app: "worker" }, 1)),
  });
  expect(run.outcome, run.summary).toBe("passed");
});

test.each([
  [["Ingress demo/web"], "failed"],
  [[], "passed"],
])("a dead route, with %j answering before the upgrade, has %s", async (earlier, outcome) => {
  const run = await drill("application/pod-crash", {
    prepare: (world) => {
      addIngress(world);
      addCart(world.cluster(), "deployments", "traefik");
    },
    before: ({ world }) => {
      const own = modelAdapters(world);
      const placeProbe: typeof own.placeProbe = async (placing, signal) => {
        const destinations = placing.destinations.filter(({ route }) => route === undefined);
        const placed = await own.placeProbe?.({ ...placing, destinations }, signal);
        const failing = [{ subject: "Ingress demo/web", node: "w-1", why: say`${"404"}` }];
        return { working: placed?.working ?? [], failing };
      };
      return { adapters: { ...own, placeProbe, earlierRoutes: new Set(earlier) } };
    },
  });
  expect(run.outcome, run.summary).toBe(outcome);
});
