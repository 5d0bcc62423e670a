import { expect, test } from "vitest";
import { fakeKube } from "../../../../test/support/fake-kube.ts";
import { fakeNode } from "../../../../test/support/fake-node.ts";
import { reports } from "../../../../test/support/message-values.ts";
import { createError } from "../../../core/errors.ts";
import type { KubeResource } from "../../../core/kube/objects.ts";
import { messageText, say } from "../../../text/say.ts";
import { measureClockOffset } from "./clocks.ts";
import { readCircumstances } from "./precautions.ts";

const signal = new AbortController().signal;
const MINUTES = 600_000;

test("a clock is compared at the round trip's midpoint, to the second if date lacks nanoseconds", async () => {
  const node = fakeNode("cp-1");
  node.onScript = () => `${Date.now() + MINUTES}000000\n`;
  const fine = await measureClockOffset(node, signal);
  expect(Math.abs((fine?.offsetMs ?? 0) - MINUTES)).toBeLessThanOrEqual((fine?.withinMs ?? 0) + 1);
  node.onScript = () => `${Math.floor((Date.now() - MINUTES) / 1000)}%N\n`;
  const coarse = await measureClockOffset(node, signal);
  expect(Math.abs((coarse?.offsetMs ?? 0) + MINUTES)).toBeLessThanOrEqual(
    (coarse?.withinMs ?? 0) + 1,
  );
  node.onScript = () => "date: invalid\n";
  expect(await measureClockOffset(node, signal)).toBeNull();
});

function cluster(creationTimestamp = new Date().toISOString()) {
  const kube = fakeKube();
  const put = (resource: KubeResource, name: string, spec: object, status: object): void =>
    void kube.put(resource, {
      metadata: { name, namespace: "shop", generation: 2, creationTimestamp },
      spec,
      status: { observedGeneration: 2, ...status },
    } as never);
  return { kube, put };
}

test("active rollouts are reported and settled workloads are not", async () => {
  const { kube, put } = cluster();
  put("deployments", "still", { replicas: 2 }, { replicas: 2, updatedReplicas: 2 });
  put(
    "deployments",
    "unseen",
    { replicas: 2 },
    { replicas: 2, updatedReplicas: 2, observedGeneration: 1 },
  );
  put("deployments", "empty", { replicas: 0 }, { observedGeneration: 0 });
  put("deployments", "half", { replicas: 2 }, { replicas: 3, updatedReplicas: 1 });
  const stuck = [{ type: "Progressing", status: "False", reason: "ProgressDeadlineExceeded" }];
  put(
    "deployments",
    "stuck",
    { replicas: 2 },
    { replicas: 3, updatedReplicas: 1, conditions: stuck },
  );
  put("daemonsets", "net", {}, { desiredNumberScheduled: 3, updatedNumberScheduled: 2 });
  put(
    "daemonsets",
    "by-hand",
    { updateStrategy: { type: "OnDelete" } },
    { desiredNumberScheduled: 3, updatedNumberScheduled: 2 },
  );
  put("statefulsets", "db", { replicas: 3 }, { currentRevision: "a", updateRevision: "b" });
  const { underWay } = await readCircumstances({ machines: [], kube }, signal);
  expect(underWay).toEqual([
    say`${"Deployment"} ${"shop/unseen"} is being rolled out`,
    say`${"Deployment"} ${"shop/half"} is being rolled out`,
    say`${"DaemonSet"} ${"shop/net"} is being rolled out`,
    say`${"StatefulSet"} ${"shop/db"} is being rolled out`,
  ]);
});

test("mixed control plane versions count as an upgrade, but lagging workers do not", async () => {
  const { kube } = cluster();
  const node = (name: string, kubeletVersion: string, labels = {}) =>
    void kube.put("nodes", {
      metadata: { name, labels },
      status: { nodeInfo: { kubeletVersion } },
    } as never);
  const plane = { "node-role.kubernetes.io/control-plane": "" };
  node("cp-1", "v1.34.0", plane);
  node("w-1", "v1.33.0");
  expect((await readCircumstances({ machines: [], kube }, signal)).underWay).toEqual([]);
  node("cp-2", "v1.33.0", plane);
  const { underWay } = await readCircumstances({ machines: [], kube }, signal);
  expect(underWay.map((change) => messageText(change))).toEqual([
    reports("different versions", "cp-1", "v1.34.0", "cp-2", "v1.33.0"),
  ]);
});

test("failed reads are reported and do not block the others", async () => {
  const { kube } = cluster();
  for (const server of kube.servers) kube.down.add(server);
  const off = fakeNode("cp-2");
  off.power = "stopped";
  const on = fakeNode("cp-1");
  on.onScript = () => `${Date.now()}000000`;
  const found = await readCircumstances({ machines: [on, off], kube }, signal, 0);
  expect(found.clocks.map(({ node }) => node)).toEqual(["cp-1"]);
  const unasked = new Set(found.notAsked.map((each) => messageText(each).split(":")[0]));
  expect(unasked).toEqual(new Set(["the clock of cp-2"]));
  expect(found.unread).toMatchObject({
    underWay: { isForbidden: false },
    healers: { isForbidden: false },
  });
});

/** A cluster with one rollout, whose first lists of daemon sets fail. */
async function readFailing(code: "KUBE_UNREACHABLE" | "KUBE_FORBIDDEN", times: number) {
  const { kube, put } = cluster();
  put("deployments", "half", { replicas: 2 }, { replicas: 3, updatedReplicas: 1 });
  let calls = 0;
  const list: typeof kube.list = async (resource, options, within) => {
    if (resource === "daemonsets" && ++calls <= times) throw createError(code, say`it is gone`);
    return kube.list(resource, options, within);
  };
  const { underWay, unread } = await readCircumstances(
    { machines: [], kube: { ...kube, list } },
    signal,
    0,
  );
  return { calls, rollouts: underWay.length, unread };
}

test("a read that times out is tried three times, a forbidden one once, and neither hides a rollout", async () => {
  expect(await readFailing("KUBE_UNREACHABLE", 2)).toEqual({ calls: 3, rollouts: 1, unread: {} });
  expect(await readFailing("KUBE_UNREACHABLE", 9)).toMatchObject({
    calls: 3,
    rollouts: 1,
    unread: { underWay: { isForbidden: false } },
  });
  const unread = { underWay: { isForbidden: true }, healers: { isForbidden: true } };
  expect(await readFailing("KUBE_FORBIDDEN", 9)).toMatchObject({ calls: 1, rollouts: 1, unread });
});

test("an overloaded API is not mistaken for a cluster without healers", async () => {
  const kube = { ...cluster().kube, raw: async () => ({ status: 429, body: "" }) };
  expect(
    (await readCircumstances({ machines: [], kube }, signal, 0)).unread?.healers?.isForbidden,
  ).toBe(false);
});

const waiting = (reason: string) => ({
  containerStatuses: [{ ready: false, restartCount: 0, state: { waiting: { reason } } }],
});

test.each([
  ["just started", 1, {}, {}, false],
  ["is replacing a crashing one", 1, {}, waiting("CrashLoopBackOff"), false],
  ["crashes", 1, waiting("CrashLoopBackOff"), {}, true],
  ["has just failed to pull its image", 1, waiting("ImagePullBackOff"), {}, false],
  ["still has no image", 6, waiting("ImagePullBackOff"), {}, true],
  ["started long ago", 11, {}, {}, true],
])("a rollout whose newest pod %s", async (_what, minutes, newest, oldest, isStuck) => {
  const { kube, put } = cluster("2020-01-01T00:00:00Z");
  const ago = (count: number) => new Date(Date.now() - count * 60_000).toISOString();
  const spec = { replicas: 2, selector: { matchLabels: { app: "a" } } };
  put("deployments", "web", spec, { replicas: 3, updatedReplicas: 1 });
  put("daemonsets", "net", spec, { desiredNumberScheduled: 3, updatedNumberScheduled: 2 });
  put("statefulsets", "db", spec, { currentRevision: "a", updateRevision: "b" });
  for (const [name, app, age, status] of [
    ["new", "a", minutes, newest],
    ["old", "a", 99, oldest],
    ["other", "b", 0, {}],
  ] as const)
    kube.put("pods", {
      metadata: { name, namespace: "shop", labels: { app }, creationTimestamp: ago(age) },
      status,
    } as never);
  const { underWay, stuck } = await readCircumstances({ machines: [], kube }, signal);
  expect([underWay.length, stuck?.length]).toEqual(isStuck ? [0, 3] : [3, 0]);
});
