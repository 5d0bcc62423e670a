import { expect, test } from "vitest";
import { parse } from "yaml";
import {
  type Change,
  type Errors,
  explain,
  find,
  listIds,
  ONE,
  onNodes,
  SOUND,
  type Story,
  TOGETHER,
} from "../../../../test/support/failure-stories.ts";
import type { WorkloadTraits } from "../../../core/application/workload-traits.ts";
import { SAMPLE } from "../../../core/probe.ts";
import { messageText } from "../../../text/say.ts";
import { mergePatches } from "../report/merge-patches.ts";
import { joinExplanation } from "./causes/cause.ts";

const BLOCKING = { budgets: [{ name: "strict", setting: "minAvailable: 2", blocks: true }] };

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
])("without a record of its pods, %j explains failed requests only in %j", (traits, expected) => {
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

test("one replica is not simply doubled if an autoscaler or a volume would undo that", () => {
  const [scaled] = find({ ...ONE, autoscaler: "web-hpa" }, "node");
  expect(parse(scaled?.patch ?? "")).toMatchObject({
    kind: "HorizontalPodAutoscaler",
    metadata: { name: "web-hpa" },
    spec: { minReplicas: 2 },
  });
  expect(find({ ...ONE, stateSign: "volume" }, "node")).toMatchObject([{ patch: "" }]);
});

test("a single replica whose strategy allows a second pod is told to add one", () => {
  const [surging] = find({ ...ONE, rolloutStopsAll: true, surges: true }, "node");
  expect(surging?.patch).toContain("replicas: 2");
  expect(find({ ...ONE, rolloutStopsAll: true }, "node")).toMatchObject([{ patch: "" }]);
});

test("no patch is offered that would not help", () => {
  const pinned = { ...ONE, placement: "nodeSelector", autoscaler: "web" } as const;
  expect(find(pinned, "node")).toMatchObject([{ patch: "" }]);
  expect(find({ rolloutStopsAll: true, stateSign: "volume" }, "restart")).toMatchObject([
    { patch: "" },
  ]);
  const stuck = { isStuck: true, hasFailedRequests: false };
  expect(find({ ...ONE, kind: "StatefulSet" }, "restart", stuck)).toEqual([]);
});

const rollout = (goneS: number): Change[] => [
  [2, 2, "starting"],
  [10, 2, "ready"],
  [10, 0, "terminating"],
  [goneS, 0, "gone"],
];
const OUTAGE: Change[] = [
  [10, 0, "gone"],
  [15, 1, "ready"],
];
const NO_HOOK = { hasPreStop: false, preStopS: 0 };
const NO_PROBE = { hasReadinessProbe: false };
const { refused, reset, status502, status503 } = SAMPLE;

test.each<[string, string, Partial<WorkloadTraits>, number, Errors]>([
  ["refusals as a pod stops", "no-time-to-drain", NO_HOOK, 11, [refused, 10, 11]],
  ["refusals long after it stopped", "", NO_HOOK, 11, [refused, 30, 33]],
  ["refusals during the hook", "no-readiness-probe", NO_PROBE, 16, [refused, 10, 14]],
  [
    "refusals beside a lingering pod",
    "no-readiness-probe",
    { ...NO_PROBE, ...NO_HOOK },
    40,
    [refused, 10, 14],
  ],
  ["refusals despite a probe", "ready-too-early", {}, 16, [refused, 10, 14]],
  ["error pages of a new pod", "ready-too-early", NO_HOOK, 11, [status503, 10, 14]],
  ["the seconds of one slow error page", "", {}, 16, [status502, 10, 10.1, 1.6]],
  ["a few error pages", "", NO_HOOK, 11, [status503, 10, 10.3]],
  ["error pages for good", "", {}, 16, [status503, 10, 60]],
  ["slow requests cut after the hook", "cut-at-sigterm", {}, 16, [reset, 7, 7.5, 8]],
  ["refusals after a short hook", "no-time-to-drain", { preStopS: 1 }, 12, [refused, 11, 12]],
  ["refusals as a hook fails", "no-time-to-drain", {}, 11, [refused, 10, 11]],
  ["refusals during a hook that worked", "", {}, 16, [refused, 10, 11]],
  [
    "refusals at a Service that ignores readiness",
    "unready-endpoints",
    { servicesWithUnready: ["web"] },
    16,
    [refused, 3, 9],
  ],
  [
    "refusals there while all pods are ready",
    "",
    { servicesWithUnready: ["web"] },
    16,
    [refused, 30, 31],
  ],
  ["cuts during the hook", "", {}, 16, [reset, 10, 11]],
  ["cuts at the kill", "killed-while-serving", {}, 41, [reset, 40, 40.2]],
])("in a rollout, %s give the cause %j", (_name, ids, traits, goneS, errors) => {
  expect(listIds({ traits, changes: rollout(goneS), errors })).toBe(ids);
});

test("one replica is blamed only if requests failed without it, also on a lost node", () => {
  const story: Story = { traits: ONE, changes: [[30, 0, "unready"]], errors: [refused, 1, 9] };
  expect(listIds(story, { disruption: { type: "node", nodes: ["a"] } })).toBe("one-replica");
  expect(listIds(story, { disruption: { type: "eviction" } })).toBe("");
});

test.each<[string, Story]>([
  ["killed-by-probe", { status: "crash-looping", diagnosis: { killedBy: "liveness" } }],
  ["crash-loop", { status: "crash-looping" }],
  ["out-of-memory", { changes: [[5, 0, "starting", { reason: "OOMKilled" }]] }],
  ["unschedulable", { changes: [[5, 2, "starting", { reason: "Unschedulable" }]] }],
  ["", { changes: [[5, 2, "starting"]] }],
  [
    "never-ready",
    {
      changes: [[5, 0, "starting"]],
      diagnosis: { podEvents: ["Unhealthy: Readiness probe failed: 503"] },
    },
  ],
  [
    "",
    {
      changes: [
        [5, 0, "starting"],
        [9, 0, "ready"],
      ],
      diagnosis: { podEvents: ["Unhealthy: Readiness probe failed: 503"] },
    },
  ],
])("a pod that stays down gives the cause %j", (ids, story) => {
  expect(listIds(story, { disruption: undefined, hasFailedRequests: false })).toBe(ids);
});

test("another workload's outage is named only with more than a coincidence", () => {
  const story: Story = { changes: rollout(16), errors: [status502, 10, 15] };
  const logged = { ...story, diagnosis: { mentions: ["shop/other"] } };
  const other = { changes: OUTAGE };
  expect(listIds(story, {}, other)).toBe("");
  expect(listIds(logged, {}, other)).toBe("other-workload");
  expect(listIds({ ...logged, errors: [status502, 30, 35] }, {}, other)).toBe("");
});

test("a workload that was left alone, and outlasts another's restart, does not reconnect", () => {
  const failingFrom = (fromS: number) =>
    listIds(
      { changes: [], errors: [status503, fromS, 60] },
      { disruption: undefined },
      { changes: OUTAGE },
    );
  expect([10, 40].map(failingFrom)).toEqual(["no-reconnect", ""]);
});

test("a route's refusal is its controller's fault, and a bad gateway the workload's", () => {
  const placed = { route: { name: "Ingress shop/web", controller: "shop/other" } };
  const failingWith = (code: number) =>
    listIds(
      { traits: NO_HOOK, changes: rollout(11), placed, errors: [code, 10, 11] },
      {},
      { changes: OUTAGE },
    );
  expect([refused, status502].map(failingWith)).toEqual(["route-controller", "no-time-to-drain"]);
});

test("the evidence has the kind of error and the pods' state", () => {
  const { evidence = [] } = explain({ traits: ONE, changes: OUTAGE, errors: [refused, 10, 15.1] });
  expect(evidence.map(({ text }) => messageText(text))).toEqual([
    "51 requests failed (connection refused) while no pod was ready, 9 s to 14 s after the fault: GET http://web:80/",
  ]);
});

test.each(["volume", "store", "StatefulSet", "emptyDir", "unknown", undefined])(
  "with the sign of state %s, nothing advises a second pod",
  (stateSign) => {
    const causes = [
      {},
      { autoscaler: "web" },
      { rolloutStopsAll: true },
      { placement: "nodeName" },
    ].flatMap((more) =>
      (["restart", "node"] as const).flatMap((type) =>
        find({ ...ONE, ...more, stateSign } as Partial<WorkloadTraits>, type),
      ),
    );
    expect(causes.map(({ patch }) => patch)).toEqual(["", "", "", "", ""]);
    expect(causes.map((cause) => messageText(joinExplanation(cause))).join()).not.toMatch(
      /at least two|minReplicas|RollingUpdate/,
    );
  },
);

test("a lone database gets a warning instead of a smoother rollout", () => {
  const [cause] = find({ ...ONE, ...NO_HOOK, stateSign: "store" }, "restart");
  expect(cause?.patch).toBe("");
  expect(messageText(cause?.what ?? "")).toContain("starts a second copy");
});

test("the patches of a suite merge into one for each object", () => {
  const traits = { ...TOGETHER, ...NO_HOOK, ...NO_PROBE, name: "2024/web.deployment", budgets: [] };
  const causes = (["restart", "eviction", "node"] as const).flatMap((type) => find(traits, type));
  const containers = [
    { name: "app", readinessProbe: { periodSeconds: 2 }, lifecycle: { preStop: {} } },
  ];
  expect(mergePatches(causes.map(({ patch }) => patch)).map((patch) => parse(patch))).toMatchObject(
    [
      {
        metadata: { namespace: "2024", name: "web" },
        spec: { template: { spec: { containers, topologySpreadConstraints: [{ maxSkew: 1 }] } } },
      },
      { kind: "PodDisruptionBudget" },
    ],
  );
});

test("a store that fails after losing its majority is told about its quorum", () => {
  const traits = { kind: "StatefulSet", replicas: 3, pods: onNodes("a", "a", "b") };
  const afterLosing = (node: string) =>
    listIds(
      { traits, changes: [], errors: [status503, 2, 50] },
      { disruption: { type: "node", nodes: [node] } },
    );
  expect(["a", "b"].map(afterLosing)).toEqual(["majority-lost", ""]);
  const pair: Story = {
    traits: { kind: "StatefulSet" },
    changes: [],
    errors: [status503, 2, 50],
    diagnosis: { killedBy: "liveness" },
  };
  expect(listIds(pair, { disruption: { type: "node", nodes: ["a"] } })).toBe(
    "majority-lost,killed-by-probe",
  );
});

test("a hook that doesn't wait first is named, and never replaced by a patch", () => {
  const traits = { preStopS: undefined } as unknown as Partial<WorkloadTraits>;
  const { causes } = explain({ traits, changes: rollout(20), errors: [refused, 10, 11] });
  expect(causes).toMatchObject([{ id: "no-time-to-drain", patch: "" }]);
});

test("a route's timeouts beside a stopping pod convict its controller only if that failed too", () => {
  const placed = { route: { name: "Ingress shop/web", controller: "shop/other" } };
  const story: Story = { changes: rollout(16), placed, errors: [SAMPLE.deadline, 15, 17] };
  expect(listIds(story, {}, { changes: rollout(16) })).toBe("no-time-to-drain");
  expect(listIds(story, {}, { changes: rollout(16), errors: [refused, 15, 17] })).toBe(
    "route-controller",
  );
});

test("two budgets for one pod explain a stuck drain", () => {
  const budgets = [...SOUND.budgets, { name: "all", setting: "minAvailable: 1", blocks: false }];
  const stuck = { isStuck: true, hasFailedRequests: false };
  expect(find({ budgets }, "eviction", stuck)).toMatchObject([{ id: "blocking-budget" }]);
});
