// What drills refuse before they touch anything, each beside the nearest case that they allow.
import { expect, test } from "vitest";
import { bound, perform, plane } from "../../test/support/drill-steps.ts";
import { contextFor, type MemoryOptions, memoryTarget } from "../../test/support/memory-target.ts";
import { inVirtualTime } from "../../test/support/virtual-clock.ts";
import { STEP_LABEL } from "../core/kube/client.ts";
import type { KubeObject, KubeResource } from "../core/kube/objects.ts";
import type { Op } from "../core/operations/index.ts";
import type { ClusterView } from "../core/target/view.ts";

interface Scene extends MemoryOptions {
  /** Operations that have already hit the cluster. */
  readonly after?: readonly Op[];
  readonly objects?: readonly (readonly [KubeResource, object])[];
  readonly view?: Partial<ClusterView>;
  readonly target?: object;
}

const ALLOWED = "allowed";

async function prepare(
  drill: string,
  params: Record<string, unknown>,
  scene: Scene,
): Promise<string> {
  const memory = memoryTarget({ kubernetes: "kubeadm", ...scene });
  await perform(memory, scene.after ?? []);
  for (const [resource, object] of scene.objects ?? [])
    plane(memory).kube.put(resource, object as KubeObject);
  const readState = async (signal: AbortSignal) => ({
    ...(await memory.readState(signal)),
    ...scene.view,
  });
  const site = {
    own: { name: "a", addresses: [] },
    other: { name: "b", addresses: [], target: memoryTarget() },
  };
  const context = {
    ...contextFor({ ...memory, readState, ...scene.target }, { backup: { file: "/b.db" } }),
    site,
  };
  return await inVirtualTime(() =>
    bound(drill, params)
      .prepare(context)
      .then(() => ALLOWED, String),
  );
}

type Row = [drill: string, params: Record<string, unknown>, scene: Scene, result: string];

async function expectResult(...[drill, params, scene, result]: Row): Promise<void> {
  expect(await prepare(drill, params, scene)).toContain(result);
}

const down = (...members: string[]): Scene => ({
  after: members.map((member) => ({ op: "member.stop", member, how: "kill" })),
});
const STAGING: Scene = { environment: "staging" };
const PRODUCTION: Scene = { environment: "production" };
const accept = ["Backup demo/monday", "Cluster demo/db"];
const DEMO = { namespace: "demo", from: "backup", accept };

test.each<Row>([
  ["api-overload", {}, {}, ALLOWED],
  ["api-overload", {}, STAGING, "not disposable"],
  ["webhook-outage", {}, {}, ALLOWED],
  ["webhook-outage", {}, STAGING, "only on disposable"],
  ["namespace-delete", DEMO, {}, ALLOWED],
  ["namespace-delete", DEMO, STAGING, "deletes namespaces only on disposable"],
  ["gitops-rebuild", { accept, namespaces: "demo" }, STAGING, ALLOWED],
  [
    "gitops-rebuild",
    { accept, namespaces: "demo" },
    PRODUCTION,
    "doesn't delete namespaces on production",
  ],
  ["velero-restore", { from: "velero://gone", workloads: "open" }, PRODUCTION, "reach production"],
  ["velero-restore", { from: "velero://gone", workloads: "open" }, STAGING, "gone"],
  ["velero-restore", { from: "velero://gone", workloads: "isolated" }, PRODUCTION, "gone"],
  ["cluster-rebuild", { from: "/b.db", kit: "/kit" }, {}, ALLOWED],
  [
    "cluster-rebuild",
    { from: "/b.db", kit: "/kit" },
    { target: { newMachines: undefined } },
    "can't target an existing cluster",
  ],
])("the kind of target: %s %j on %j", expectResult);

test.each<Row>([
  ["etcd-member-replace", {}, down("cp-3"), "would lose quorum"],
  ["etcd-member-damage", {}, { members: 2 }, "would lose quorum"],
  [
    "etcd-member-damage",
    {},
    { members: 5, ...down("cp-3") },
    "every etcd member to be a responsive",
  ],
  ["etcd-corrupt-member", {}, down("cp-3"), "needs two other healthy members"],
  [
    "etcd-corrupt-member",
    {},
    { members: 5, ...down("cp-3", "cp-4") },
    "needs two other healthy members",
  ],
  ["etcd-force-new-cluster", {}, { members: 1 }, "the only voting member"],
  ["etcd-nospace", { maxFill: "16MiB" }, down("cp-3"), ALLOWED],
  ["etcd-nospace", { maxFill: "15MiB" }, {}, "quota is 16 MiB"],
  ["etcd-nospace", {}, { quotaBytes: null }, "cannot be read"],
  ["etcd-nospace", { quota: "8MiB" }, {}, ALLOWED],
  ["etcd-nospace", { quota: "8MiB" }, down("cp-3"), "would lose quorum during that restart"],
  ["etcd-nospace", { quota: "8MiB" }, { lacks: ["etcdProcess"] }, "requires restarting"],
  [
    "etcd-nospace",
    {},
    { after: [{ op: "etcd.fill", prefix: "/f/", maxBytes: 2 ** 30, valueBytes: 1 }] },
    "already raised",
  ],
  ["disk-stall", {}, PRODUCTION, ALLOWED],
  ["disk-stall", {}, { ...PRODUCTION, members: 2 }, "could not elect a replacement leader"],
  ["cold-start", {}, down("cp-3"), "already down before the drill"],
])("etcd's health: %s %j on %j", expectResult);

test.each([
  ["etcd-member-replace", {}],
  ["etcd-member-damage", {}],
  ["etcd-cluster-damage", {}],
  ["etcd-corrupt-member", {}],
  ["etcd-force-new-cluster", {}],
  ["etcd-snapshot-restore", { from: "backup" }],
])("%s needs access to every member", async (drill, params) => {
  const strays = [
    { name: "m9", id: "9", peerUrl: "", clientUrl: "", learner: false, answers: true },
  ];
  await expectResult(drill, params, {}, ALLOWED);
  await expectResult(drill, params, { view: { strays } }, "access to every member");
});

test.each([
  ["node-offline", { how: "poweroff" }],
  ["node-reboot", {}],
  ["node-lost-with-volumes", { node: "one" }],
  ["cold-start", {}],
])("%s switches no second machine off", async (drill, params) => {
  await expectResult(
    drill,
    params,
    { after: [{ op: "node.power", node: "cp-3", how: "stop" }] },
    "already off",
  );
});

const volume = (namespace: string, persistentVolumeReclaimPolicy: string): Scene => ({
  objects: [
    [
      "persistentvolumes",
      { metadata: { name: "v" }, spec: { claimRef: { namespace }, persistentVolumeReclaimPolicy } },
    ],
  ],
});
const CLAIM: Scene = {
  objects: [["persistentvolumeclaims", { metadata: { name: "data", namespace: "demo" } }]],
};
const inEmptyDir = (image: string): Scene => ({
  objects: [
    [
      "pods",
      {
        metadata: { name: "queue", namespace: "demo" },
        spec: { containers: [{ name: "app", image }], volumes: [{ name: "data", emptyDir: {} }] },
        status: { phase: "Running" },
      },
    ],
  ],
});
const pod = (namespace: string, name: string): Scene => ({
  objects: [
    [
      "pods",
      {
        metadata: { name, namespace, labels: { app: name } },
        spec: { nodeName: "cp-1" },
        status: { phase: "Running" },
      },
    ],
  ],
});
const BARE = { namespace: "demo", selector: "app=bare" };
const SCALED: Scene = {
  objects: [
    ["deployments", { metadata: { namespace: "demo", name: "e", labels: { [STEP_LABEL]: "t" } } }],
  ],
};

test.each<Row>([
  ...["default", "kube-system", "kube-public", "kube-node-lease"].map(
    (namespace): Row => ["namespace-delete", { ...DEMO, namespace }, {}, "is essential"],
  ),
  ["gitops-rebuild", { namespaces: "kube-system" }, {}, "is essential"],
  ["namespace-delete", DEMO, volume("demo", "Delete"), "would destroy volume data"],
  ["namespace-delete", DEMO, volume("demo", "Retain"), ALLOWED],
  ["namespace-delete", DEMO, volume("other", "Delete"), ALLOWED],
  [
    "gitops-rebuild",
    { accept, namespaces: "demo" },
    CLAIM,
    "destroy the data in its volume claims",
  ],
  ["gitops-rebuild", { accept, namespaces: "demo", loseVolumes: true }, CLAIM, ALLOWED],
  ["gitops-rebuild", { accept, namespaces: "NAMESPACE" }, {}, "names no namespace"],
  ["gitops-rebuild", { accept, namespaces: "demo" }, inEmptyDir("redis:7"), "its stores: queue"],
  ["gitops-rebuild", { accept, namespaces: "demo" }, inEmptyDir("nginx:1"), ALLOWED],
  [
    "gitops-rebuild",
    { accept, namespaces: "demo", loseVolumes: true },
    inEmptyDir("redis:7"),
    ALLOWED,
  ],
  ["pod-kill", BARE, pod("demo", "bare"), "no controller would recreate"],
  ["pod-kill", { ...BARE, force: true }, pod("demo", "bare"), ALLOWED],
  [
    "webhook-outage",
    { engine: "demo/e" },
    SCALED,
    'Deployment "demo/e" was scaled by an earlier drill step',
  ],
  ["node-lost-with-volumes", { node: "cp-1" }, { members: 1 }, "the only ready API server"],
  ["node-lost-with-volumes", {}, { lacks: ["nodeFence"] }, "two machines write to one volume"],
  [
    "disk-slow",
    { volume: { namespace: "kube-system", pod: "etcd-cp-1", path: "/d" } },
    pod("kube-system", "etcd-cp-1"),
    "is an etcd member",
  ],
])("data and workloads: %s %j (%#)", expectResult);

const PEER = { addresses: ["192.0.2.0/24"] };
const node = (name: string, address: string): Scene => ({
  objects: [["nodes", { metadata: { name }, status: { addresses: [{ address }] } }]],
});

test.each<Row>([
  ["site-outage", PEER, {}, ALLOWED],
  ["site-outage", PEER, { target: { hostsRunner: true } }, "Firedrill runs in site"],
  ["site-outage", PEER, node("extra", "10.0.0.9"), "can't reach extra"],
  ["site-outage", PEER, node("cp-1", "192.0.2.1"), 'includes a node of site "a"'],
  ["site-outage", { addresses: ["127.0.0.0/8"] }, {}, 'includes a node of site "a"'],
  ["site-outage", {}, {}, "no known address"],
  ["site-outage", { from: "customers" }, {}, ALLOWED],
  [
    "site-outage",
    { ...PEER, ports: Array.from({ length: 400 }, (_each, index) => index + 1) },
    node("cp-1", "10.0.0.1"),
    "limit 400",
  ],
])("a site's cut: %s (%#)", expectResult);
