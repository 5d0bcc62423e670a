import { expect, test } from "vitest";
import { parse } from "yaml";
import type { WorkloadTraits } from "../../../core/application/workload-traits.ts";
import { type Failure, listLikelyCauses } from "./causes.ts";

const onNodes = (...nodes: string[]) =>
  nodes.map((node, index) => ({ name: `web-${index}`, node }));
const SOUND: WorkloadTraits = {
  name: "shop/web",
  kind: "Deployment",
  replicas: 2,
  labels: { app: "web", tier: "1" },
  pods: onNodes("a", "b"),
  container: "app",
  port: "http",
  hasReadinessProbe: true,
  hasPreStop: true,
  gracePeriodS: 30,
  rolloutStopsAll: false,
  placement: "spread",
  budgets: [{ name: "web", setting: "maxUnavailable: 1", blocks: false }],
};
const ONE = { replicas: 1, pods: onNodes("a") };
const TOGETHER = { pods: onNodes("a", "a") };
const BLOCKING = { budgets: [{ name: "strict", setting: "minAvailable: 2", blocks: true }] };

function find(traits: Partial<WorkloadTraits>, type: Failure["type"], more = {}) {
  const failure = { type, path: "/", hasFailedRequests: true, isStuck: false, ...more };
  return listLikelyCauses({ traits: { ...SOUND, ...traits }, ...failure });
}

test.each<[Partial<WorkloadTraits>, Record<string, string>]>([
  [{}, {}],
  [ONE, { crash: "one-replica", eviction: "one-replica", node: "one-replica" }],
  [{ rolloutStopsAll: true }, { restart: "rollout-stops-all" }],
  [TOGETHER, { node: "one-node" }],
  [
    { ...TOGETHER, placement: "podAffinity" },
    { eviction: "one-node", node: "one-node" },
  ],
  [
    { ...TOGETHER, budgets: [] },
    { eviction: "no-budget", node: "one-node" },
  ],
  [
    { hasReadinessProbe: false },
    { restart: "no-readiness-probe", crash: "no-readiness-probe", eviction: "no-readiness-probe" },
  ],
  [{ hasPreStop: false }, { restart: "no-time-to-drain", eviction: "no-time-to-drain" }],
  [{ gracePeriodS: 1 }, { restart: "no-time-to-drain", eviction: "no-time-to-drain" }],
  [BLOCKING, {}],
])("%j explains failed requests only in %j", (traits, expected) => {
  const found = (["restart", "crash", "eviction", "node"] as const).flatMap((type) =>
    find(traits, type).map(({ id }) => [type, id]),
  );
  expect(found).toEqual(Object.entries(expected));
});

test("a StatefulSet stops its only pod before it starts the next", () => {
  expect(find({ ...ONE, kind: "StatefulSet" }, "restart")).toMatchObject([{ id: "one-replica" }]);
});

test("a drain that is only stuck blames the budget alone", () => {
  const stuck = { isStuck: true, hasFailedRequests: false };
  const [cause, ...others] = find({ ...BLOCKING, hasPreStop: false }, "eviction", stuck);
  expect(others).toEqual([]);
  expect(parse(cause?.patch ?? "")).toEqual({
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name: "strict", namespace: "shop" },
    spec: { minAvailable: null, maxUnavailable: 1 },
  });
});

test("the patch that spreads pods removes what held them together", () => {
  const [cause] = find({ ...TOGETHER, placement: "podAffinity" }, "node");
  expect(parse(cause?.patch ?? "").spec.template.spec).toMatchObject({
    affinity: { podAffinity: null },
    topologySpreadConstraints: [{ labelSelector: { matchLabels: { app: "web", tier: "1" } } }],
  });
});

test("an operator's pods get the cause, but no patch", () => {
  expect(find({ ...ONE, kind: "Cluster" }, "node")).toMatchObject([{ patch: "" }]);
});

test("one replica is not simply doubled if an autoscaler or a volume would undo the cure", () => {
  const [scaled] = find({ ...ONE, autoscaler: "web-hpa" }, "node");
  expect(parse(scaled?.patch ?? "")).toMatchObject({
    kind: "HorizontalPodAutoscaler",
    metadata: { name: "web-hpa" },
    spec: { minReplicas: 2 },
  });
  expect(find({ ...ONE, hasVolumeClaim: true }, "node")).toMatchObject([{ patch: "" }]);
});

test("no patch is offered that would not help", () => {
  const pinned = { ...ONE, placement: "nodeSelector", autoscaler: "web" } as const;
  expect(find(pinned, "node")).toMatchObject([{ patch: "" }]);
  expect(find({ rolloutStopsAll: true, hasVolumeClaim: true }, "restart")).toMatchObject([
    { patch: "" },
  ]);
  const stuck = { isStuck: true, hasFailedRequests: false };
  expect(find({ ...ONE, kind: "StatefulSet" }, "restart", stuck)).toEqual([]);
});
