// Node faults keep out of the way of spared workloads, and don't blame an application for kind.
import { expect, test } from "vitest";
import { drill, listEvents } from "../../../../test/simulator/drill.ts";
import { addCart } from "../../../../test/simulator/model/objects.ts";
import type { World } from "../../../../test/simulator/model/world.ts";
import { loadShipped, registry } from "../../../../test/simulator/playbooks.ts";
import { pod } from "../../../../test/support/fake-components.ts";
import { memoryTarget } from "../../../../test/support/memory-target.ts";
import type { KubeObject, Pod } from "../../../core/kube/objects.ts";
import { makePlan } from "../../../runner/plan/plan.ts";
import { splitByNode } from "../app/by-node.ts";

const { signal } = new AbortController();
const traits = { podStartMs: 8000, tolerationMs: 300_000 };

/** Single replicas, which go to w-1 and w-2 in turn. web runs on both. */
function withSingles(...names: string[]) {
  return (world: World) => {
    for (const name of names) addCart(world.cluster(), "deployments", name);
  };
}

test.each([
  [{ workloads: "all,-cart" }, true],
  [{ workloads: "web" }, true],
  [{ workloads: "web", bystanders: "cart" }, false],
])("with %o, a drain leaves cart in place: %s", async (roles, stays) => {
  const set = { ...roles, node: "w-1" };
  const run = await drill("application/worker-drain", {
    set,
    traits,
    prepare: withSingles("cart"),
  });
  expect(run.outcome).toBe(stays ? "passed" : "failed");
  const pods = await run.target.kube?.list("pods", { fieldSelector: "spec.nodeName=w-1" }, signal);
  expect(pods?.items.some(({ metadata }) => metadata.name.startsWith("cart"))).toBe(stays);
  expect(JSON.stringify(listEvents(run, "plan.resolved")).includes("stays: demo/cart")).toBe(stays);
  expect(/left in place: [^"]*demo\/cart/.test(JSON.stringify(run.events))).toBe(stays);
});

test.each([
  ["all", "w-1"],
  ["all,-cart", "w-2"],
  ["web", "w-2"],
])("with workloads=%s, the lost node is %s", async (workloads, node) => {
  const run = await drill("application/worker-loss", {
    set: { workloads },
    prepare: withSingles("cart"),
  });
  expect(listEvents(run, "plan.resolved")[0]?.plan.steps[0]?.nodesDown).toEqual([node]);
});

test("a split keeps each workload's role", async () => {
  const { target, world } = await drill("application/pod-crash", {
    prepare: (fresh) => {
      withSingles("cart", "till", "store", "mailer")(fresh);
      fresh.cluster().kube.drop("services", "demo", "mailer");
    },
  });
  const split = async (name: string, set: Record<string, string>) => {
    const parts = await splitByNode(await loadShipped(`application/${name}`, set), target, signal);
    return parts.map(({ parameters: { workloads, bystanders } }) =>
      `${workloads?.value} ${bystanders?.value}`.replaceAll("demo/", "").trim(),
    );
  };
  // cart shares its node with store.
  expect(await split("worker-loss", { workloads: "demo/*,-store" })).toEqual([
    "mailer,till,web,-store cart",
    "cart,-store mailer,till,web",
  ]);
  expect(await split("worker-drain", { workloads: "cart,till", bystanders: "web,wbe" })).toEqual([
    "cart till,web,wbe",
    "till cart,web,wbe",
  ]);
  expect(await split("worker-loss", { workloads: "cart,mailer" })).toEqual(["cart,mailer"]);
  expect(await split("worker-drain", { workloads: "cart,mailer" })).toEqual([
    "cart mailer",
    "mailer cart",
  ]);
  world.cluster().kube.put("pods", {
    metadata: { namespace: "demo", name: "task" },
    spec: { nodeName: "w-1" },
    status: { conditions: [{ type: "Ready", status: "True" }] },
  } as Pod);
  expect(await split("worker-drain", { workloads: "cart,task,till" })).toEqual([
    "cart,task till",
    "till cart",
  ]);
});

test.each([
  { volume: { hostPath: {}, nodeAffinity: {} }, allowed: 1, stays: true },
  { volume: { csi: {}, nodeAffinity: {} }, allowed: 1, stays: false },
  { volume: { hostPath: {}, nodeAffinity: {} }, allowed: 2, stays: false },
  { volume: { hostPath: {}, nodeAffinity: {} }, allowed: 0, stays: false },
])(
  "a pod stays only if a local volume would use up its budget: %j",
  async ({ volume, allowed, stays }) => {
    const target = memoryTarget({ kubernetes: "kubeadm" });
    const kube = target.plane?.kube;
    const labels = { app: "store" };
    for (const name of ["store-0", "store-1"]) {
      const member: Pod = pod("shop", name, labels, "StatefulSet", "store", "w-1");
      const volumes = [{ name: "data", persistentVolumeClaim: { claimName: name } }];
      kube?.put("pods", { ...member, spec: { ...member.spec, volumes } } as Pod);
      const spec = { ...volume, claimRef: { namespace: "shop", name } };
      kube?.put("persistentvolumes", { metadata: { name }, spec } as KubeObject);
    }
    kube?.put("poddisruptionbudgets", {
      metadata: { namespace: "shop", name: "store" },
      spec: { selector: { matchLabels: labels }, maxUnavailable: allowed },
    } as KubeObject);
    const playbook = await loadShipped("application/worker-drain", { node: "w-1" });
    const { steps } = await makePlan(playbook, registry, target, 1, signal);
    expect(JSON.stringify(steps).match(/stays: \S+/g)).toEqual(
      stays ? ["stays: shop/store-1"] : null,
    );
  },
);
