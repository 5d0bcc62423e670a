// Weaknesses whose symptoms hide their cause.
import type { KubeEvent, Pod, Service, Workload } from "../../src/core/kube/objects.ts";
import { NODE_GRACE } from "../../src/core/target/settings.ts";
import { addCart, workload } from "./model/objects.ts";
import type { World } from "./model/world.ts";
import type { Scenario } from "./simulate.ts";

/** Gives the target settings that a real one reads from its components. */
export function withSettings(constants: Readonly<Record<string, string>>): Scenario {
  return {
    before: ({ target }) => ({
      target: {
        ...target,
        facts: async (signal) => ({ ...(await target.facts(signal)), constants }),
      },
    }),
  };
}

/** etcd's followers lose each other once the guards have passed. */
export const FOLLOWERS_APART: Scenario = {
  ...withSettings({ "etcd election timeout": "1000 ms" }),
  withKubernetes: true,
  onEvent: ({ type }, { world }) => {
    if (type !== "step.intent") return;
    const { etcd } = world.cluster();
    const { leader, separated } = etcd;
    etcd.separated = (a, b) => (a !== leader && b !== leader) || separated(a, b);
  },
};

/** Replaces a Deployment's pods with one on w-1, or wherever the scheduler puts it next. */
export function addLonePod(
  { kube }: ReturnType<World["cluster"]>,
  [namespace, name]: readonly [string, string],
  labels: Readonly<Record<string, string>>,
  spec: Pod["spec"],
): void {
  for (const { metadata } of kube.all<Pod>("pods"))
    if (metadata.name.startsWith(name)) kube.drop("pods", namespace, metadata.name);
  const lone = workload(namespace, name, labels, 1);
  const template = { ...lone.spec.template, spec };
  kube.put("deployments", { ...lone, spec: { ...lone.spec, template } } as Workload);
}

/** The node of the only DNS pod loses power, on a cluster where the fault is kept short. */
export function loneDns(tolerationSeconds: number): Scenario {
  return {
    ...withSettings({ [NODE_GRACE]: "40 s" }),
    text: `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: ours, title: A node loses power }
spec:
  objectives: [{ rto: 5m, probes: [customers] }, { rto: 10m }]
  method: [{ name: Unplug it, drill: node-offline, with: { node: w-1, how: unplug }, hold: 60s }]
`,
    environment: "staging",
    isApproved: true,
    traits: { tolerationMs: 1000 * tolerationSeconds },
    prepare: (world) =>
      addLonePod(
        world.cluster(),
        ["kube-system", "coredns"],
        { "k8s-app": "kube-dns" },
        { tolerations: [{ operator: "Exists", tolerationSeconds }] },
      ),
  };
}

/** The drained node has a pod that writes to a hostPath. */
export const HOST_PATH: Scenario = {
  set: { node: "w-1" },
  prepare: (world) =>
    addLonePod(
      world.cluster(),
      ["demo", "notes"],
      { app: "notes" },
      {
        containers: [{ volumeMounts: [{ name: "data", mountPath: "/data" }] }],
        volumes: [{ name: "data", hostPath: { path: "/var/notes" } }],
      },
    ),
};

/** cart keeps sending half of its requests to the address of a database pod that the drain has moved. */
export const STALE_UPSTREAM: Scenario = {
  set: { node: "w-2", rto: "30s" },
  prepare: (world) => addCart(world.cluster(), "deployments"),
  onEvent: ({ type }, { world }) => {
    const fail = () => Object.assign(world.traits, { halfFailing: ["cart"] });
    if (type === "step.intent") world.clock.after(5000, fail);
  },
};

/** The other nodes are full, so drained pods stay pending until the undo. */
export const NO_ROOM_FOR_DRAINED: Scenario = {
  set: { node: "w-2" },
  traits: { podsPerNode: 4 },
  prepare: (world) => world.cluster().kube.drop("poddisruptionbudgets", "demo", "web"),
};

export function changeWeb(world: World, spec: Partial<Service["spec"]>): void {
  const { kube } = world.cluster();
  for (const each of kube.all<Service>("services"))
    if (each.metadata.name === "web")
      kube.put("services", { ...each, spec: { ...each.spec, ...spec } } as Service);
}

/** Makes the pods of a workload look as if they had just been created, and become ready. */
export function markNew({ clock, cluster }: World, name: string): void {
  const [now, { kube }] = [clock.wallNow().toISOString(), cluster()];
  const conditions = [{ type: "Ready", status: "True", lastTransitionTime: now }];
  for (const pod of kube.all<Pod>("pods").filter(({ metadata }) => metadata.name.startsWith(name)))
    kube.put("pods", {
      ...pod,
      metadata: { ...pod.metadata, creationTimestamp: now },
      status: { ...pod.status, conditions },
    } as Pod);
}

export function failHalfFor(world: World, service: string, forMs: number): void {
  Object.assign(world.traits, { halfFailing: [service] });
  world.clock.after(forMs, () => Object.assign(world.traits, { halfFailing: [] }));
}

/** A hook of the server's unit kills a pod of web, which stays in its Service. */
export const KILLED_WITH_SERVER: Scenario = {
  withKubernetes: true,
  onEvent: ({ type }, { world }) => {
    if (type !== "step.injected") return;
    failHalfFor(world, "web", 10_000);
    const { kube } = world.cluster();
    const pod = kube.all<Pod>("pods").find(({ metadata }) => metadata.name.startsWith("web"));
    const terminated = { exitCode: 137, finishedAt: world.clock.wallNow().toISOString() };
    const containerStatuses = [
      { name: "main", ready: true, restartCount: 1, lastState: { terminated } },
    ];
    kube.put("pods", { ...pod, status: { ...pod?.status, containerStatuses } } as Pod);
  },
};

/** A drained pod takes the place of cart's, on another node. */
export const PREEMPTED: Scenario = {
  set: { node: "w-2", rto: "10s" },
  prepare: (world) => addCart(world.cluster(), "deployments"),
  onEvent: ({ type }, { world }) => {
    if (type !== "step.injected") return;
    failHalfFor(world, "cart", 30_000);
    world.cluster().kube.put("events", {
      metadata: { namespace: "demo", name: "cart.1" },
      reason: "Preempted",
      involvedObject: { kind: "Pod", name: "cart-674c94f757-n4tfn" },
      eventTime: world.clock.wallNow().toISOString(),
    } as KubeEvent);
  },
};

/** A server that starts again applies an outdated manifest of web's Service. */
export const STALE_MANIFEST: Scenario = {
  onEvent: ({ type }, { world }) => {
    if (type === "step.undone") changeWeb(world, { selector: { app: "web-blue" } });
  },
};
