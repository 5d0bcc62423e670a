import { expect, test } from "vitest";
import { node, originalOf, READY } from "../../../../test/support/lost-cluster.ts";
import type { AnyObject } from "../../../core/kube/api-signs.ts";
import type { CheckContext } from "./checks.ts";
import { followWorkloads, judgeWorkloads } from "./workloads.ts";

const CRASHING = { containerStatuses: [{ restartCount: 4 }] };
const NO_IMAGE = { containerStatuses: [{ state: { waiting: { reason: "ImagePullBackOff" } } }] };
const SILENT = { conditions: [{ type: "ContainersReady", status: "True" }] };
const ON_SSD = { nodeSelector: { disk: "ssd" } };

function pod(path: string, nodeName: string, status: object = READY, spec = {}) {
  const [namespace, name] = path.split("/");
  const ownerReferences = [{ kind: "StatefulSet", name, controller: true }];
  return { metadata: { namespace, name, ownerReferences }, spec: { nodeName, ...spec }, status };
}
const web = (nodeName: string, status?: object, spec?: object) =>
  pod("shop/web", nodeName, status, spec);
const controller = (spec: object) => [{ metadata: { namespace: "shop", name: "web" }, spec }];
const leaving = (each: ReturnType<typeof pod>) => ({
  ...each,
  metadata: { ...each.metadata, deletionTimestamp: "2026-01-01T00:00:00Z" },
});

type Snapshot = Record<string, readonly AnyObject[]>;

/** `others` run before and after. */
async function judge(
  before: Snapshot,
  after: readonly AnyObject[],
  others: readonly string[],
  ignore: readonly string[] = [],
) {
  const pods = [...others.map((path) => pod(path, "old")), ...(before["pods"] ?? [])];
  const copy = { original: originalOf({ nodes: [node("old")], ...before, pods }), mirror: null };
  const lists: Snapshot = {
    "/api/v1/nodes": [node("new")],
    "/api/v1/pods": [...others.map((path) => pod(path, "new")), ...after],
  };
  const api = { list: async (path: string) => lists[path] ?? [] };
  let nowMs = 0;
  const read = followWorkloads({ api, copy, ignore } as unknown as CheckContext, () => nowMs);
  await read();
  nowMs = 40_000;
  return judgeWorkloads(await read()).answer;
}

test.each<[string, Snapshot, AnyObject[], string]>([
  ["was on a dead node, and comes back", { pods: [web("old", SILENT)] }, [web("new")], "yes"],
  [
    "was on a dead node, and lacks its image",
    { pods: [web("old", SILENT)] },
    [web("new", NO_IMAGE)],
    "unknown",
  ],
  [
    "had no node, and lacks its label",
    { pods: [web("", {}, ON_SSD)] },
    [web("", {}, ON_SSD)],
    "no",
  ],
  ["had no node, and crashes", { pods: [web("", {})] }, [web("new", CRASHING)], "unknown"],
  [
    "had no node for the pod that now crashes",
    { pods: [web("old"), web("", {})] },
    [web("new"), web("new", CRASHING)],
    "unknown",
  ],
  [
    "crashed before, and still does",
    { pods: [web("old", CRASHING)] },
    [web("new", CRASHING)],
    "warning",
  ],
  [
    "crashed before, and lacks its image",
    { pods: [web("old", CRASHING)] },
    [web("new", NO_IMAGE)],
    "unknown",
  ],
  [
    "crashed while a node was down",
    { pods: [web("old", CRASHING)], nodes: [{ ...node("old"), status: {} }] },
    [web("new", CRASHING)],
    "unknown",
  ],
  ["had no pod, and gets none", { "deployments.apps": controller({}) }, [], "unknown"],
  ["had no pod, and gets one", { "statefulsets.apps": controller({}) }, [web("new")], "yes"],
  [
    "had no pod, and lost its volume",
    {
      "statefulsets.apps": controller({ volumeClaimTemplates: [{ metadata: { name: "data" } }] }),
      persistentvolumes: [
        { spec: { local: {}, claimRef: { namespace: "shop", name: "data-web-0" } } },
      ],
    },
    [web("new")],
    "no",
  ],
  [
    "was just scaled to zero",
    { "statefulsets.apps": controller({ replicas: 0 }), pods: [leaving(web("old"))] },
    [],
    "yes",
  ],
  [
    "is for nodes that never existed",
    { "daemonsets.apps": controller({ template: { spec: ON_SSD } }) },
    [],
    "yes",
  ],
])("a workload that %s", async (_what, before, after, expected) => {
  expect(await judge(before, after, ["shop/cart"])).toBe(expected);
});

test.each([
  ["kube-system/coredns", "unknown"],
  ["calico-system/typha", "unknown"],
  ["cert-manager/webhook", "unknown"],
  ["billing/api", "warning"],
])("with the shop ignored and only %s running: %s", async (other, expected) => {
  expect(await judge({ pods: [web("old")] }, [], [other], ["Namespace shop"])).toBe(expected);
});

test.each([
  ["kube-system/coredns", "unknown"],
  ["argocd/server", "yes"],
])("a cluster that had only %s: %s", async (only, expected) => {
  expect(await judge({}, [], [only])).toBe(expected);
});
