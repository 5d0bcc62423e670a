// Measures the time a drain spends waiting for budgets, on one node with a tight or a loose budget.
import type { KubeObject, PodDisruptionBudget, Workload } from "../src/core/kube/objects.ts";
import { poll } from "../src/util/poll.ts";
import { compare, type Group, type Point, type Result } from "./compare.ts";
import { openTestbed, type Testbed, unableToDrain } from "./drain.ts";

const GROUP = "drain-5";
const NAMESPACE = "bench";
/** All pods start on one of these nodes and move to the other. */
const PAIR = ["node-4", "node-5"] as const;
const CASES = [
  { pods: 20, maxUnavailable: 1, kept: 5 },
  { pods: 60, maxUnavailable: 30, kept: 5 },
] as const;
type Case = (typeof CASES)[number];

/** Three API servers, five nodes; pods move between two of them. */
export const drainFewGroup: Group = {
  name: GROUP,
  unable: unableToDrain,
  run: async (progress) => {
    await using bed = await openTestbed({ members: 3, nodes: 5 }, progress);
    const signal = AbortSignal.timeout(3_000_000);
    await bed.kube.create("namespaces", { metadata: { name: NAMESPACE } }, {}, signal);
    await poll(
      async () =>
        (await bed.kube.get("serviceaccounts", "default", { namespace: NAMESPACE }, signal)) ??
        undefined,
      {
        everyMs: 100,
        signal,
      },
    );
    for (const node of PAIR)
      await bed.kube.patch("nodes", node, { metadata: { labels: { bench: "drain" } } }, {}, signal);
    const results: Result[] = [];
    for (const each of CASES) results.push(await runCase(bed, each, progress, signal));
    return results;
  },
};

async function runCase(
  bed: Testbed,
  { pods, maxUnavailable, kept }: Case,
  progress: (line: string) => void,
  signal: AbortSignal,
): Promise<Result> {
  const name = `web-${pods}`;
  await bed.kube.patch("nodes", PAIR[1], { spec: { unschedulable: true } }, {}, signal);
  await deploy(bed, name, pods, maxUnavailable, signal);
  await waitUntilSettled(bed, name, pods, signal);
  await bed.uncordon([PAIR[1]]);
  let full = 0;
  const move = async (drain: (node: string) => Promise<Point>): Promise<Point> => {
    const node = PAIR[full] ?? "";
    const point = await drain(node);
    await waitUntilSettled(bed, name, pods, signal);
    await bed.uncordon([node]);
    full = 1 - full;
    return point;
  };
  const result = await compare(
    {
      group: GROUP,
      name: `drain ${pods} pods, maxUnavailable ${maxUnavailable}`,
      ours: "kube.cordon and kube.drain",
      peer: "kubectl drain",
      notes: [
        bed.versions,
        "three API servers, two controller managers and schedulers, KWOK nodes, all on this machine",
        "ours is from the cordon to the last pod gone, with a client that is open, as in a run; kubectl's is its whole process; each round waits until the workload is whole again",
      ],
    },
    { warmUp: 1, kept },
    () => move((node) => bed.ours([node], pods)),
    () => move((node) => bed.kubectl([node])),
    progress,
  );
  await bed.kube.remove("deployments", name, { namespace: NAMESPACE }, signal);
  await poll(async () => ((await countPods(bed, name, signal)) === 0 ? true : undefined), {
    everyMs: 200,
    signal,
  });
  return result;
}

async function deploy(
  bed: Testbed,
  name: string,
  replicas: number,
  maxUnavailable: number,
  signal: AbortSignal,
): Promise<void> {
  const labels = { app: name };
  const template = {
    metadata: { labels },
    spec: {
      nodeSelector: { bench: "drain" },
      automountServiceAccountToken: false,
      containers: [{ name: "app", image: "registry.invalid/app:1" }],
    },
  };
  const deployment = {
    metadata: { name, namespace: NAMESPACE },
    spec: { replicas, selector: { matchLabels: labels }, template },
  };
  const budget = {
    metadata: { name, namespace: NAMESPACE },
    spec: { maxUnavailable, selector: { matchLabels: labels } },
  };
  await bed.kube.create<KubeObject>("deployments", deployment, { namespace: NAMESPACE }, signal);
  await bed.kube.create<KubeObject>(
    "poddisruptionbudgets",
    budget,
    { namespace: NAMESPACE },
    signal,
  );
}

async function countPods(bed: Testbed, name: string, signal: AbortSignal): Promise<number> {
  return (
    await bed.kube.list("pods", { namespace: NAMESPACE, labelSelector: `app=${name}` }, signal)
  ).items.length;
}

/**
 * Waits until all pods are available, no old ones remain, and the budget's status is up to date.
 */
async function waitUntilSettled(
  bed: Testbed,
  name: string,
  pods: number,
  signal: AbortSignal,
): Promise<void> {
  const query = { namespace: NAMESPACE };
  await poll(
    async () => {
      const [workload, budget, podCount] = await Promise.all([
        bed.kube.get<Workload>("deployments", name, query, signal),
        bed.kube.get<PodDisruptionBudget>("poddisruptionbudgets", name, query, signal),
        countPods(bed, name, signal),
      ]);
      const isAvailable = workload?.status?.availableReplicas === pods && podCount === pods;
      return isAvailable &&
        budget?.status?.currentHealthy === pods &&
        (budget.status.disruptionsAllowed ?? 0) > 0
        ? true
        : undefined;
    },
    { everyMs: 200, signal },
  );
}
