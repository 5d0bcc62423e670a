import { expect, test } from "vitest";
import { maySpeakHttp } from "../../../core/application/ports.ts";
import { parseSelection, selectionField } from "../../../core/application/selection.ts";
import { readTraits } from "../../../core/application/traits.ts";
import { type AppWorkload, findServingContainer } from "../../../core/application/workloads.ts";
import type { Pod, PodDisruptionBudget, Workload } from "../../../core/kube/objects.ts";
import { groupByNode } from "./by-node.ts";

const NAMES = ["shop/web", "shop/db", "blog/web", "kube-system/coredns"];

test.each([
  ["all", ["shop/web", "shop/db", "blog/web"]],
  ["web", ["shop/web", "blog/web"]],
  ["shop/*, -db", ["shop/web"]],
  ["-blog/web", ["shop/web", "shop/db"]],
  ["coredns", []],
  ["kube-system/*", ["kube-system/coredns"]],
])("%s selects %j", (text, chosen) => {
  expect(selectionField().safeParse(text).success).toBe(true);
  expect(NAMES.filter(parseSelection(text).includes)).toEqual(chosen);
});

test.each(["", "web,", "Web", "a/b/c", "app=web"])("%j is not a selection", (text) => {
  expect(selectionField().safeParse(text).success).toBe(false);
});

function workload(name: string, nodes: string[], spec = {}, podSpec = {}): AppWorkload {
  const metadata = { name, namespace: "shop", labels: { app: name } };
  const object = {
    metadata,
    spec: { replicas: nodes.length, selector: { matchLabels: metadata.labels }, ...spec },
  } as Workload;
  return {
    name: `shop/${name}`,
    controller: { kind: "deployments", object },
    pods: nodes.map((nodeName): Pod => ({ metadata, spec: { nodeName, ...podSpec } })),
    services: [
      {
        metadata,
        spec: {
          ports: [
            { name: "metrics", port: 9090 },
            { port: 80, targetPort: "http" },
          ],
        },
      },
    ],
  };
}

test("every workload is in the group of a worker that runs it", () => {
  const workloads = [
    workload("web", ["a", "b"]),
    workload("db", ["b"]),
    workload("cart", ["c", "c"]),
    workload("agent", ["control-plane"]),
  ];
  expect(groupByNode(workloads, ["a", "b", "c"])).toEqual([
    { node: "b", workloads: ["shop/web", "shop/db", "shop/agent"] },
    { node: "c", workloads: ["shop/cart"] },
  ]);
});

test("of two workers, the one without a store's majority is taken", () => {
  const web = workload("web", ["a", "a", "b"]);
  const store = { ...web, controller: { ...web.controller, kind: "statefulsets" } } as AppWorkload;
  const pick = (one: AppWorkload, ...workers: string[]) => groupByNode([one], workers)[0]?.node;
  expect([pick(store, "a", "b"), pick(store, "a", "b", "c"), pick(web, "a", "b")]).toEqual([
    "b",
    "a",
    "a",
  ]);
});

test("the serving container is the one with the clients' port, not an exporter", () => {
  const containers = [
    { name: "exporter", ports: [{ containerPort: 9090 }] },
    { name: "app", ports: [{ name: "http", containerPort: 8080 }] },
  ];
  expect(findServingContainer(workload("web", ["a"], {}, { containers }))).toMatchObject({
    container: { name: "app" },
    port: "http",
  });
});

test.each([
  [1, undefined, false],
  [2, { type: "Recreate" }, true],
  [1, { rollingUpdate: { maxUnavailable: 1 } }, true],
  [2, { rollingUpdate: { maxUnavailable: 1 } }, false],
  [2, { rollingUpdate: { maxUnavailable: "100%" } }, true],
  [1, { rollingUpdate: { maxSurge: 0 } }, true],
])("a rollout of %i replicas with %j stops all: %s", (replicas, strategy, stopsAll) => {
  const { rolloutStopsAll } = readTraits(workload("web", ["a"], { replicas, strategy }), []);
  expect(rolloutStopsAll).toBe(stopsAll);
});

test.each([
  [1, true],
  ["0%", undefined],
  [undefined, undefined],
])("maxSurge %s allows a second pod: %s", (maxSurge, surges) => {
  const strategy = { rollingUpdate: { maxSurge } };
  expect(readTraits(workload("web", ["a"], { strategy }), []).surges).toBe(surges);
});

test.each([
  [{ minAvailable: 2 }, true],
  [{ minAvailable: "51%" }, true],
  [{ minAvailable: "50%" }, false],
  [{ maxUnavailable: 0 }, true],
  [{ maxUnavailable: "10%" }, false],
])("a budget with %j blocks two replicas: %s", (setting, blocks) => {
  const budget = (namespace: string): PodDisruptionBudget => ({
    metadata: { name: "web", namespace },
    spec: { selector: {}, ...setting },
  });
  const traits = readTraits(workload("web", ["a", "b"]), [budget("shop"), budget("blog")]);
  expect(traits.budgets).toMatchObject([{ blocks }]);
});

test("the serving container is the one behind the port that gets the requests", () => {
  const containers = [
    { name: "app", ports: [{ containerPort: 9000 }] },
    { name: "admin", livenessProbe: { httpGet: { port: 7000 } } },
  ];
  const web = workload("web", ["a"], {}, { containers });
  const ports = [{ name: "grpc", port: 9000 }, { port: 7000 }];
  const services = [{ metadata: { name: "web" }, spec: { ports } }];
  expect(findServingContainer({ ...web, services })).toMatchObject({
    container: { name: "admin" },
    port: 7000,
  });
});

test("an autoscaler belongs to the workload of its namespace, kind and name", () => {
  const autoscaler = (name: string, namespace: string, kind: string) => ({
    metadata: { name, namespace },
    spec: { scaleTargetRef: { kind, name: "web" } },
  });
  const autoscalers = [
    autoscaler("a", "blog", "Deployment"),
    autoscaler("b", "shop", "StatefulSet"),
    autoscaler("c", "shop", "Deployment"),
  ];
  expect(readTraits(workload("web", ["a"]), [], autoscalers).autoscaler).toBe("c");
});

test.each([
  [{ port: 4001 }, true],
  [{ port: 6379 }, false],
  [{ port: 15_432, name: "tcp-postgresql" }, false],
])("port %j may be sent HTTP: %s", (port, expected) => {
  expect(maySpeakHttp(port, undefined)).toBe(expected);
});
