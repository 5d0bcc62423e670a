// Measures the time and memory needed to drain 50 of 1,000 nodes.
import { appendFileSync } from "node:fs";
import type { KubeObject, Pod, PodDisruptionBudget, Workload } from "../src/core/kube/objects.ts";
import { REST_KUBELET } from "../src/targets/local/target-kubernetes.ts";
import { poll } from "../src/util/poll.ts";
import { compare, type Group } from "./compare.ts";
import { openTestbed, type Testbed, unableToDrain } from "./drain.ts";

const GROUP = "drain-1000";
const NODES = 1000;
const PODS_PER_NODE = 20;
const NAMESPACES = 10;
const SETS_PER_NAMESPACE = 10;
const SETS = NAMESPACES * SETS_PER_NAMESPACE;
const REPLICAS = (NODES * PODS_PER_NODE) / SETS;
const BATCH_SIZE = 50;
const WARM_UP = 5;
const CONCURRENCY = 48;
const LONG = { deadlineMs: 60_000 } as const;

/** 1,000 nodes, 20,000 pods of 100 ReplicaSets, each with a budget of a tenth of its pods. */
export const drainManyGroup: Group = {
  name: GROUP,
  unable: unableToDrain,
  run: async (progress) => {
    await using bed = await openTestbed({ members: 1, nodes: NODES }, progress);
    const signal = AbortSignal.timeout(3_500_000);
    await quietNodes(bed, signal);
    await fill(bed, progress, signal);
    let next = 0;
    // Each drain uses fresh nodes, since previously drained ones stay empty for a while.
    const take = async (
      count: number,
    ): Promise<{
      readonly nodes: readonly string[];
      readonly pods: number;
      readonly selector: string;
    }> => {
      const nodes = Array.from({ length: count }, () => `node-${++next}`);
      const selector = `bench-batch=${next}`;
      for (const node of nodes)
        await bed.kube.patch(
          "nodes",
          node,
          { metadata: { labels: { "bench-batch": String(next) } } },
          LONG,
          signal,
        );
      const lists = await Promise.all(
        nodes.map((node) =>
          bed.kube.list<Pod>("pods", { fieldSelector: `spec.nodeName=${node}`, ...LONG }, signal),
        ),
      );
      return { nodes, pods: lists.reduce((sum, { items }) => sum + items.length, 0), selector };
    };
    const count = (round: number): number => (round < 0 ? WARM_UP : BATCH_SIZE);
    const after = async (nodes: readonly string[]): Promise<void> => {
      await bed.uncordon(nodes);
      await waitUntilHealthy(bed, progress, signal);
    };
    return [
      await compare(
        {
          group: GROUP,
          name: "drain 50 nodes of 1,000 with 20,000 pods",
          ours: "kube.cordon and kube.drain, all nodes at once",
          peer: "kubectl drain --selector, which takes one node after the other",
          notes: [
            bed.versions,
            "one API server, two controller managers and schedulers, KWOK nodes, all on this machine",
            "nodes renew their leases, but post no periodic status",
            `${SETS} ReplicaSets of ${REPLICAS} pods in ${NAMESPACES} namespaces, each with a PodDisruptionBudget of maxUnavailable 10%`,
            "every drain has 50 nodes of its own, and begins when all workloads are healthy",
          ],
        },
        { warmUp: 1, kept: 3 },
        async (round) => {
          const batch = await take(count(round));
          const point = await bed.ours(batch.nodes, batch.pods);
          await after(batch.nodes);
          return { ...point, also: { ...point.also, pods: batch.pods } };
        },
        async (round) => {
          const batch = await take(count(round));
          const point = await bed.kubectl(["--selector", batch.selector]);
          await after(batch.nodes);
          return { ...point, also: { ...point.also, pods: batch.pods } };
        },
        progress,
      ),
    ];
  },
};

/** Any stage for nodes replaces KWOK's own. */
const NODE_RETURNS = `---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata: { name: node-returns }
spec:
  resourceRef: { apiGroup: v1, kind: Node }
  selector:
    matchExpressions:
      - key: '.status.conditions.[] | select( .type == "Ready" ) | .status'
        operator: NotIn
        values: ["True"]
  next:
    statusTemplate: 'conditions: [{ type: Ready, status: "True" }]'
`;

/**
 * KWOK posts each node's status about every 20 s, and a kubelet only every 5 min. On two cores, the
 * posts of 1,000 nodes crowd out their leases.
 */
async function quietNodes({ target, kwokStagesFile }: Testbed, signal: AbortSignal): Promise<void> {
  appendFileSync(kwokStagesFile, NODE_RETURNS);
  await target.perform({ op: "component.stop", component: REST_KUBELET, how: "kill" }, signal);
  await target.perform({ op: "component.start", component: REST_KUBELET }, signal);
}

const READY = {
  phase: "Running",
  // KWOK takes a pod without an address for one that has yet to start.
  podIP: "192.0.2.1",
  conditions: ["Initialized", "ContainersReady", "Ready"].map((type) => ({ type, status: "True" })),
  containerStatuses: [
    {
      name: "app",
      ready: true,
      started: true,
      restartCount: 0,
      image: "registry.invalid/app:1",
      imageID: "",
    },
  ],
};

const setNamespace = (set: number): string => `bench-${set % NAMESPACES}`;
const setName = (set: number): string => `set-${set}`;

/**
 * Creates pods directly on their nodes, with owners. At its limit of 20 calls a second, the
 * controller manager would need 15 minutes for 20,000. It is stopped meanwhile, and then finds the
 * state it would have created.
 */
async function fill(
  bed: Testbed,
  progress: (line: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const { kube, target } = bed;
  const names = Array.from({ length: NAMESPACES }, (_, index) => setNamespace(index));
  for (const name of names) await kube.create("namespaces", { metadata: { name } }, LONG, signal);
  for (const namespace of names) {
    await poll(
      async () =>
        (await kube.get("serviceaccounts", "default", { namespace, ...LONG }, signal)) ?? undefined,
      {
        everyMs: 200,
        signal,
      },
    );
  }
  const managers = ["controller-manager-1", "controller-manager-2"];
  for (const component of managers)
    await target.perform({ op: "component.stop", component, how: "kill" }, signal);
  const uids: string[] = [];
  for (let set = 0; set < SETS; set++) {
    const namespace = setNamespace(set);
    const labels = { app: setName(set) };
    const metadata = { name: setName(set), namespace };
    const template = { metadata: { labels }, spec: podSpec() };
    const made = await kube.create<KubeObject>(
      "replicasets",
      {
        metadata,
        spec: { replicas: REPLICAS, selector: { matchLabels: labels }, template },
      } as KubeObject,
      { namespace, ...LONG },
      signal,
    );
    uids.push(made.metadata.uid ?? "");
    const budget = { metadata, spec: { maxUnavailable: "10%", selector: { matchLabels: labels } } };
    await kube.create<KubeObject>("poddisruptionbudgets", budget, { namespace, ...LONG }, signal);
  }
  const all = Array.from({ length: NODES * PODS_PER_NODE }, (_, index) => index);
  let made = 0;
  await forEachConcurrently(all, async (index) => {
    const set = index % SETS;
    const namespace = setNamespace(set);
    const owner = {
      apiVersion: "apps/v1",
      kind: "ReplicaSet",
      name: setName(set),
      uid: uids[set] ?? "",
      controller: true,
    };
    const metadata = {
      name: `${setName(set)}-${index}`,
      namespace,
      labels: { app: setName(set) },
      ownerReferences: [owner],
    };
    const node = `node-${Math.floor(index / PODS_PER_NODE) + 1}`;
    await kube.create<KubeObject>(
      "pods",
      { metadata, spec: podSpec(node) } as KubeObject,
      { namespace, ...LONG },
      signal,
    );
    // Mark the pod ready directly, since one KWOK process only handles about 60 a second.
    await kube.patch(
      "pods",
      metadata.name,
      { status: READY },
      { namespace, subresource: "status", ...LONG },
      signal,
    );
    made += 1;
    if (made % 2000 === 0) progress(`${made} pods made`);
  });
  for (const component of managers)
    await target.perform({ op: "component.start", component }, signal);
  await waitUntilHealthy(bed, progress, signal);
}

function podSpec(nodeName?: string): Readonly<Record<string, unknown>> {
  return {
    ...(nodeName === undefined ? {} : { nodeName }),
    automountServiceAccountToken: false,
    containers: [
      {
        name: "app",
        image: "registry.invalid/app:1",
        resources: { requests: { cpu: "10m", memory: "16Mi" } },
      },
    ],
  };
}

/** Waits until all pods of every set are ready and every budget reflects that. */
async function waitUntilHealthy(
  bed: Testbed,
  progress: (line: string) => void,
  signal: AbortSignal,
): Promise<void> {
  let lastLine = "";
  await poll(
    async () => {
      const [sets, budgets] = await Promise.all([
        bed.kube.list<Workload>("replicasets", { cached: true, ...LONG }, signal),
        bed.kube.list<PodDisruptionBudget>(
          "poddisruptionbudgets",
          { cached: true, ...LONG },
          signal,
        ),
      ]);
      const ready = sets.items.reduce((sum, { status }) => sum + (status?.readyReplicas ?? 0), 0);
      const healthy = budgets.items.reduce(
        (sum, { status }) => sum + (status?.currentHealthy ?? 0),
        0,
      );
      const now = `${ready} pods ready, ${healthy} known to budgets`;
      if (now !== lastLine) progress(now);
      lastLine = now;
      return ready === NODES * PODS_PER_NODE && healthy === ready ? true : undefined;
    },
    { everyMs: 5000, signal },
  );
}

async function forEachConcurrently<T>(
  items: readonly T[],
  work: (item: T) => Promise<void>,
): Promise<void> {
  const left = items.values();
  const worker = async (): Promise<void> => {
    for (const item of left) await work(item);
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, worker));
}
