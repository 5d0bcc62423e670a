import { expect, test } from "vitest";
import { findFragility } from "../../core/application/fragile.ts";
import { groupWorkloads, readObjects } from "../../core/application/workloads.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { evictInTurn } from "./evict-in-turn.ts";

const { signal } = new AbortController();
const labels = { app: "web", "pod-template-hash": "1" };
const pods = ["web-1-a", "web-1-b"].map((name) => ({
  metadata: {
    name,
    uid: name,
    namespace: "shop",
    labels,
    ownerReferences: [{ kind: "ReplicaSet", name: "web-1", controller: true }],
  },
  status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] },
}));
const web = {
  metadata: { name: "web", namespace: "shop" },
  spec: { replicas: 1, selector: { matchLabels: labels } },
};
const objects: Record<string, object[]> = { pods, deployments: [web] };
/** A Deployment of one replica, which has two pods for the moment. It can't evict. */
const kube = {
  list: async (resource: string) => ({ items: objects[resource] ?? [] }),
} as unknown as KubeClient;

test("a single replica with a second pod is spared", async () => {
  const workloads = groupWorkloads(await readObjects(kube, signal));
  expect(workloads.map((each) => findFragility(each, "all"))).toEqual(["one-replica"]);
});

test("a workload that was scaled to one replica after the plan loses no pod", async () => {
  const workloads = [
    {
      namespace: "shop",
      workload: "shop/web",
      pods: pods.map(({ metadata: { name, uid } }) => ({ name, uid })),
    },
  ];
  const op = { op: "kube.evictInTurn", workloads, podTimeoutMs: 1000, timeoutMs: 60_000 } as const;
  expect(await evictInTurn(op, kube, signal)).toMatchObject({
    turns: [{ status: "shrunk", evicted: [] }],
  });
});
