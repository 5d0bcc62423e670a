// A fault's impact on workloads, as shown in the plan, the verdict and an exercise's findings.

import { expect, test, vi } from "vitest";
import { assertions } from "../../../src/assertions/index.ts";
import type { ObjectiveSpec } from "../../../src/core/objective.ts";
import type { Reach } from "../../../src/core/records/reach.ts";
import { drills } from "../../../src/drills/index.ts";
import { proposeSpreading } from "../../../src/measure/reach.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import { probes } from "../../../src/probes/index.ts";
import { planDigest } from "../../../src/runner/plan/digest.ts";
import { makePlan } from "../../../src/runner/plan/plan.ts";
import { messageText } from "../../../src/text/say.ts";
import { pod } from "../../support/fake-components.ts";
import { memoryTarget } from "../../support/memory-target.ts";
import { printedRun } from "../../support/printed-run.ts";
import { crashRun, intent, RTO_5S, row } from "../../support/synthetic-run.ts";
import { withoutDefaults } from "../../support/without-defaults.ts";

const { signal } = new AbortController();
const registry = { drills, assertions, probes };

function setUp(step: string) {
  const text = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: lose, title: Lose }
spec:
  probes: { shop: { type: workload-ready, namespace: shop, kind: deployments } }
  method: [{ name: Lose, ${step} }]
`);
  const parsed = parsePlaybook(text, "lose.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const target = memoryTarget({ kubernetes: "kubeadm" });
  for (const each of [
    pod("shop", "cart-7f-a", { "pod-template-hash": "7f" }, "ReplicaSet", "cart-7f", "w-2"),
    pod("shop", "db-0", {}, "StatefulSet", "db", "w-1"),
    pod("zz", "resolver-a", { "k8s-app": "kube-dns" }, "ReplicaSet", "resolver", "w-1"),
    pod("shop", "firedrill-node-a", {}, "ReplicaSet", "access", "w-1"),
    pod("shop", "canary-a", { "firedrill.dev/run": "r" }, "ReplicaSet", "canary", "w-1"),
  ])
    target.plane?.kube.put("pods", each);
  const { playbook } = parsed;
  return {
    playbook,
    target,
    plan: (seed = 1) => makePlan(playbook, registry, target, seed, signal),
  };
}

test("a plan names workloads that lose all pods, DNS first, and a probe whose pods aren't hit", async () => {
  const { target, plan } = setUp("drill: node-offline, with: { node: w-1 }");
  const { kube } = target;
  if (kube === null) throw new Error("no Kubernetes");
  // The fake cluster keeps DNS pods of its own running on other nodes.
  expect((await plan()).steps[0]?.notes?.[0]).not.toContain("cluster DNS");
  const list = kube.list.bind(kube);
  vi.spyOn(kube, "list").mockImplementation(async (...args) => {
    const found = await list(...args);
    return {
      ...found,
      items: found.items.filter(({ metadata }) => metadata.namespace !== "kube-system"),
    };
  });
  const [lost, missed] = (await plan()).steps[0]?.notes ?? [];
  expect(lost).toMatch(
    /^takes ALL READY PODS of cluster DNS \(zz\/resolver, 1 pod\), .*shop\/db \(1 pod\)$/,
  );
  expect(lost).not.toMatch(/access|canary/);
  expect(missed).toBe('hits NO POD that probe "shop" watches; some run on w-2');
});

test.each([
  ["cut", "1 node cut off"],
  ["kill", "1 node down"],
])(
  "how: %s is described as %s, and keeps the digest of the released wording",
  async (how, words) => {
    const plan = await setUp(`drill: node-offline, with: { node: w-1, how: ${how} }`).plan();
    expect(plan.steps[0]?.blastRadius).toContain(words);
    const steps = plan.steps.map((step) => ({
      ...step,
      blastRadius: step.blastRadius.replace(words, "1 node without new pods"),
    }));
    expect(planDigest(plan)).toBe(planDigest({ ...plan, steps }));
  },
);

const PICKS = ["drill: node-offline", "drill: network-partition, with: { isolate: one-worker }"];

test.each(PICKS)("%s prefers a node with watched pods", async (step) => {
  const { plan } = setUp(step);
  for (const seed of [1, 2, 3, 4, 5, 6, 7, 8])
    expect((await plan(seed)).steps[0]?.nodesDown?.[0]).toBe("w-2");
});

const MISS: Reach = { lost: [], missedProbes: ["shop"], watchedNodes: ["w-2"] };

function fold(reach: Reach, judgedBy = ["shop"], promise = RTO_5S.promise) {
  const objective: ObjectiveSpec = { ...RTO_5S, probes: judgedBy, promise };
  const rows = [
    row({ probe: "shop", type: "workload-ready" }),
    row({ row: 1, probe: "web", type: "http" }),
    row({ row: 2, probe: "cart", type: "service" }),
  ];
  const events = crashRun({
    rows: rows.map((each) => ({ row: each, behave: () => 2 })),
    started: {
      objectives: [objective],
    },
    more: [[9996, { type: "step.intent", data: intent("s1", "Kill the leader", { reach }) }]],
  });
  // The fixture's crash loses redundancy, and these faults don't.
  const calm = events.map((event) =>
    event.type === "observed" && event.data.what === "redundancyLost"
      ? { ...event, data: { ...event.data, what: "redundancyRestored" as const, ok: true } }
      : event,
  );
  return printedRun(calm, { head: "", problem: null });
}

test("a fault that hit no watched pod is inconclusive where only pod status judges, and a caveat elsewhere", () => {
  expect(fold(MISS)).toMatchObject({
    outcome: "inconclusive",
    verdict: expect.stringContaining("where the watched pods run (w-2)"),
  });
  for (const record of [fold(MISS, ["shop", "web"]), fold({ ...MISS, hitsControlPlane: true })])
    expect(record).toMatchObject({
      outcome: "passed",
      verdict: expect.stringContaining("did not affect any pod of the watched workloads"),
    });
  expect([fold(MISS, ["cart"]).outcome, fold({ lost: [] }, ["cart"]).outcome]).toEqual([
    "inconclusive",
    "passed",
  ]);
  expect(fold({ lost: [] }).verdict).not.toContain("did not affect any");
});

test("redundancy that was never lost is inconclusive if no watched pod was hit", () => {
  const outcome = (reach: Reach) =>
    fold(reach, [], { kind: "rto", limitMs: 60_000, of: "redundancyRestored" }).outcome;
  expect([outcome(MISS), outcome({ lost: [] })]).toEqual(["inconclusive", "passed"]);
});

test("a report and an exercise's findings name the lost workloads", () => {
  const record = fold({
    lost: [
      { name: "kube-system/coredns", pods: 2, isDns: true },
      { name: "shop/db", pods: 1 },
    ],
  });
  expect(record.verdict).toContain(
    "took down all ready pods of cluster DNS (kube-system/coredns, 2 pods).",
  );
  expect(record.reasons).toContain(
    '"Kill the leader" took down all ready pods of shop/db (1 pod).',
  );
  expect(
    proposeSpreading(record).map(([severity, text]) => `${severity} ${messageText(text)}`),
  ).toEqual([
    expect.stringMatching(/^high .*cluster DNS/),
    expect.stringMatching(/^medium .*shop\/db/),
  ]);
});
