import { expect, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import { createError } from "../../core/errors.ts";
import type { KubeObject } from "../../core/kube/objects.ts";
import { say } from "../../text/say.ts";
import type { ServiceContext } from "../measuring/service-probes.ts";
import { previewClientPaths, refusePaths, surveyCluster } from "./survey.ts";

const { signal } = new AbortController();

function node(name: string, { metadata = {}, spec, status }: Partial<Record<string, object>> = {}) {
  const conditions = [{ type: "Ready", status: "True" }];
  return { metadata: { name, ...metadata }, spec, status: { conditions, ...status } };
}
const tainted = (key: string) => ({ spec: { taints: [{ key, effect: "NoSchedule" }] } });

/** The drill takes the node "victim" down. */
function cluster(nodes: KubeObject[], { seed = 1, target = {}, playbook = {} } = {}) {
  const kube = fakeKube();
  for (const each of nodes) kube.put("nodes", each);
  const context = {
    target: { type: "cluster", kube, ...target },
    plan: { seed, steps: [{}, { nodesDown: ["victim"] }] },
    playbook: {
      parameters: {},
      probes: [],
      clientPaths: { image: "node:24" },
      canaries: { namespace: null, tolerations: [{ key: "team", operator: "Exists" }] },
      ...playbook,
    },
  } as unknown as ServiceContext;
  return { kube, context, survey: () => surveyCluster(context, kube, signal) };
}

test.each<[string, Partial<Record<string, object>>, "gets a pod" | "is listed" | "is ignored"]>([
  ["a control plane", tainted("node-role.kubernetes.io/control-plane"), "gets a pod"],
  ["an old control plane", tainted("node-role.kubernetes.io/master"), "gets a pod"],
  ["one whose taint the playbook tolerates", tainted("team"), "gets a pod"],
  ["a Linux node", { metadata: { labels: { "kubernetes.io/os": "linux" } } }, "gets a pod"],
  [
    "one with an unusual kubelet",
    { status: { nodeInfo: { kubeletVersion: "v1-fake" } } },
    "gets a pod",
  ],
  ["one with another taint", tainted("gpu"), "is listed"],
  ["an unready one", { status: { conditions: [] } }, "is listed"],
  ["a cordoned one", { spec: { unschedulable: true } }, "is listed"],
  ["a Windows node", { metadata: { labels: { "kubernetes.io/os": "windows" } } }, "is listed"],
  ["the victim", { metadata: { name: "victim" } }, "is ignored"],
  [
    "one that kwok manages",
    { metadata: { annotations: { "kwok.x-k8s.io/node": "" } } },
    "is ignored",
  ],
  ["one of type kwok", { metadata: { labels: { type: "kwok" } } }, "is ignored"],
  ["a virtual kubelet", { metadata: { labels: { type: "virtual-kubelet" } } }, "is ignored"],
  ["a fake kubelet", { status: { nodeInfo: { kubeletVersion: "fake" } } }, "is ignored"],
])("of nodes, %s", async (_name, over, fate) => {
  expect(await cluster([node("b", over), node("a")]).survey()).toEqual({
    nodes: fate === "gets a pod" ? ["a", "b"] : ["a"],
    otherNodes: fate === "is listed" ? ["b"] : [],
    servers: [],
  });
});

test("the seed picks ten nodes of a large cluster, whatever their order", async () => {
  const nodes = Array.from({ length: 20 }, (_, index) => node(`n${index}`));
  const pick = async (all: KubeObject[], seed: number) =>
    (await cluster(all, { seed }).survey())?.nodes ?? [];
  const first = await pick(nodes, 1);
  expect(first).toHaveLength(10);
  expect(first).toEqual(first.toSorted());
  expect(await pick(nodes.toReversed(), 1)).toEqual(first);
  expect(await pick(nodes, 2)).not.toEqual(first);
});

test("an API server is named for its node, or else for its address", async () => {
  const addresses = [{ address: "cp-1" }, { address: "192.0.2.1" }];
  const { kube, survey } = cluster([node("a"), node("victim", { status: { addresses } })]);
  const metadata = { name: "kubernetes", namespace: "default" };
  const endpoints = [{ addresses: ["192.0.2.1"] }, { addresses: ["192.0.2.2"] }];
  for (const slice of [{ endpoints }, { endpoints, ports: [] }, { ports: [{ port: 6443 }] }]) {
    kube.put("endpointslices", { metadata, ...slice });
    expect((await survey())?.servers).toEqual([]);
  }
  kube.put("endpointslices", { metadata, endpoints, ports: [{ port: 6443 }] } as KubeObject);
  expect((await survey())?.servers).toEqual([
    { name: "victim", host: "192.0.2.1", port: 6443 },
    { name: "192.0.2.2", host: "192.0.2.2", port: 6443 },
  ]);
});

test("nothing is checked without a node", async () => {
  await expect(cluster([node("victim")]).survey()).rejects.toMatchObject({
    code: "NOTHING_PICKED",
  });
});

test.each([
  ["its pods", cluster([node("a")]), ["(node:24) on a"]],
  ["why there are none", cluster([]), ["won't be checked"]],
  ["nothing unless the playbook asks", cluster([], { playbook: { clientPaths: undefined } }), []],
  [
    "nothing without real pods",
    cluster([], { target: { type: "local", capabilities: new Set() } }),
    [],
  ],
])("the plan says %s, and refuses no run", async (_name, { context }, details) => {
  expect(await previewClientPaths(context, signal)).toMatchObject(
    details.map((words) => ({
      guard: "requests",
      ok: true,
      detail: expect.stringContaining(words),
    })),
  );
});

test("the plan refuses a cluster whose real nodes take no pod, and names the switch", async () => {
  const { context } = cluster([node("a", tainted("gpu"))]);
  expect(await previewClientPaths(context, signal)).toMatchObject([
    { ok: false, detail: expect.stringContaining("clientPaths: { enabled: false }") },
  ]);
});

test("a bug or a stop is not explained away", () => {
  const [{ context }, bug] = [cluster([]), new Error("a bug")];
  const known = createError("NOTHING_PICKED", say`no node`);
  expect(() => refusePaths(context, bug, signal)).toThrow(bug);
  expect(() => refusePaths(context, known, AbortSignal.abort(new Error("stop")))).toThrow("stop");
});
