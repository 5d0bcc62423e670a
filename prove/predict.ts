// Do predictions agree with what the real controller manager and scheduler then do?
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { findCondition, type Node, type Pod } from "../src/core/kube/objects.ts";
import {
  classifyCourse,
  type ReadyCounts,
  type WorkloadPrediction,
} from "../src/features/predictions/core/records.ts";
import { RESOURCES } from "../src/features/predictions/read/kinds.ts";
import { bestEffort } from "../src/util/attempt.ts";
import { sleep } from "../src/util/clock.ts";
import { seededRandom } from "../src/util/random.ts";
import { type KubeLab, startKubeLab } from "../test/e2e/support/kube-lab.ts";
import { toList, ZONE } from "../test/support/saved-cluster.ts";
import { type Kubelets, playKubelets } from "./predict/kubelets.ts";
import { PRIORITIES, type RandomCluster, randomCluster } from "./predict/random-cluster.ts";
import { prove } from "./result.ts";

const { signal } = new AbortController();
const GRACE_MS = 5000;
/** Longer than a toleration, and than the scheduler's pause before it tries a pod again. */
const QUIET_MS = 3000;
const LAB = [
  ..."--members 1 --nodes 1 --bare --quota 1GiB".split(" "),
  ...[
    `node-monitor-grace-period=${GRACE_MS}ms`,
    "node-monitor-period=500ms",
    "node-eviction-rate=5",
    "pvclaimbinder-sync-period=1s",
    "kube-api-qps=200",
    "kube-api-burst=200",
  ].map((flag) => `--controller-manager-arg=--${flag}`),
];

interface Compared {
  readonly text: string;
  readonly result: "exact" | "may" | "unknown" | "wrong" | "called safe";
  readonly isAffected: boolean;
}

async function kubectl(lab: KubeLab, ...args: readonly string[]): Promise<string> {
  const all = [`--kubeconfig=${lab.connection.kubeconfig}`, ...args];
  return (await promisify(execFile)("kubectl", all, { maxBuffer: 2 ** 28 })).stdout;
}

async function create(lab: KubeLab, items: readonly object[]): Promise<void> {
  await kubectl(
    lab,
    "create",
    "--validate=false",
    "-f",
    lab.cli.file("new.json", JSON.stringify(toList(items))),
  );
}

async function awaitQuiet(kubelets: Kubelets, meanwhile?: () => Promise<unknown>): Promise<void> {
  for (let turn = 0; turn < 4 || kubelets.quietForMs() < QUIET_MS; turn++) {
    await meanwhile?.();
    await sleep(500, signal);
  }
}

/** By the label `app`, without any of Firedrill's code. */
function countReady({ pods }: Kubelets): ReadonlyMap<string, number> {
  const isReady = ({ metadata, status }: Pod): boolean =>
    metadata.deletionTimestamp === undefined &&
    findCondition({ status: status ?? {} }, "Ready")?.status === "True";
  const byApp = Map.groupBy([...pods.values()], ({ metadata }) => metadata.labels?.["app"] ?? "");
  return new Map([...byApp].map(([app, own]) => [app, own.filter(isReady).length]));
}

/** Returns the pods that a drain could not evict. */
async function inject(
  lab: KubeLab,
  kubelets: Kubelets,
  how: string,
  nodes: readonly string[],
): Promise<readonly Pod[]> {
  const listOnNodes = (): readonly Pod[] =>
    [...kubelets.pods.values()].filter(({ spec }) => nodes.includes(spec?.nodeName ?? ""));
  if (how === "drain") {
    await kubectl(lab, "cordon", ...nodes);
    const evict = ({ metadata: { name, uid = "" } }: Pod) =>
      bestEffort(lab.kube.evict({ namespace: "shop", name, uid }, {}, signal));
    await awaitQuiet(kubelets, () => Promise.all(listOnNodes().map(evict)));
    return listOnNodes();
  }
  for (const name of nodes) kubelets.alive.delete(name);
  const isNoticed = async (name: string): Promise<boolean> =>
    (await lab.kube.get<Node>("nodes", name, {}, signal))?.spec?.taints?.some(
      ({ effect }) => effect === "NoExecute",
    ) === true;
  for (const name of nodes) while (!(await isNoticed(name))) await sleep(250, signal);
  await awaitQuiet(kubelets);
  return [];
}

function compareOne(
  predicted: WorkloadPrediction | undefined,
  measured: ReadyCounts,
  isBlocked: boolean,
): Compared["result"] {
  if (predicted?.answer === "unknown") return "unknown";
  const course = classifyCourse(measured);
  const expected = predicted === undefined ? "unaffected" : classifyCourse(predicted.ready);
  const saysBlocked = predicted?.answer === "blocks";
  if (predicted?.isCertain !== false && course === expected && isBlocked === saysBlocked)
    return "exact";
  if (measured.after === 0 && measured.before > 0 && expected !== "down") return "called safe";
  const isNoWorse = measured.after >= (predicted?.ready.after ?? 0) && (saysBlocked || !isBlocked);
  return predicted?.isCertain === false && isNoWorse ? "may" : "wrong";
}

async function tryCluster(
  lab: KubeLab,
  kubelets: Kubelets,
  cluster: RandomCluster,
  random: () => number,
): Promise<readonly Compared[]> {
  const { nodes, objects, how, by } = cluster;
  await create(lab, nodes);
  for (const { metadata } of nodes) kubelets.alive.add(metadata.name);
  // A claim can take 15 s to bind, and its pod would then preempt others in the middle of the fault.
  const storage = objects.filter(({ kind }) => kind.startsWith("PersistentVolume"));
  if (storage.length > 0) await create(lab, storage);
  const listPhases = () =>
    kubectl(lab, "get", "pvc", "-A", "-o", "jsonpath={.items[*].status.phase}");
  while ((await listPhases()).includes("Pending")) await sleep(250, signal);
  await create(
    lab,
    objects.filter((each) => !storage.includes(each)),
  );
  await awaitQuiet(kubelets);
  const saved = lab.cli.file(
    "saved.json",
    await kubectl(lab, "get", RESOURCES.join(), "-A", "-o", "json"),
  );
  const groups = [
    ...Map.groupBy(nodes, ({ metadata }) =>
      by === "node" ? metadata.name : metadata.labels[ZONE],
    ),
  ];
  const [name = "", chosen = []] = groups[Math.floor(random() * groups.length)] ?? [];
  const before = countReady(kubelets);
  const lowest = new Map(before);
  kubelets.onChange = () => {
    const now = countReady(kubelets);
    for (const [app, count] of lowest) lowest.set(app, Math.min(count, now.get(app) ?? 0));
  };
  const predicting = lab.cli.run(["check", "--json", "--from", saved, `--${how}`, `${by}=${name}`]);
  const blocked = await inject(
    lab,
    kubelets,
    how,
    chosen.map(({ metadata }) => metadata.name),
  );
  const after = countReady(kubelets);
  kubelets.onChange = () => undefined;
  const { stdout, stderr } = await predicting;
  if (stdout === "") throw new Error(stderr);
  const predictions: readonly WorkloadPrediction[] =
    JSON.parse(stdout).prediction.losses[0].workloads;
  return [...before].map(([app, count]) => {
    const predicted = predictions.find(({ workload }) => workload.endsWith(`/${app}`));
    const measured = { before: count, lowest: lowest.get(app) ?? 0, after: after.get(app) ?? 0 };
    const isBlocked = blocked.some(({ metadata }) => metadata.labels?.["app"] === app);
    return {
      text: `${how} ${name}, ${app}: measured ${JSON.stringify({ ...measured, isBlocked })}, predicted ${JSON.stringify(predicted)}`,
      result: compareOne(predicted, measured, isBlocked),
      isAffected: predicted !== undefined || classifyCourse(measured) !== "unaffected" || isBlocked,
    };
  });
}

async function clear(lab: KubeLab, kubelets: Kubelets, { nodes }: RandomCluster): Promise<void> {
  for (const { metadata } of nodes) kubelets.alive.add(metadata.name);
  for (const path of [
    "apis/apps/v1/namespaces/shop/deployments",
    "apis/apps/v1/namespaces/shop/statefulsets",
    "apis/apps/v1/namespaces/shop/replicasets",
    "apis/policy/v1/namespaces/shop/poddisruptionbudgets",
  ])
    await kubectl(lab, "delete", "--raw", `/${path}`);
  while (kubelets.pods.size > 0)
    await kubectl(lab, "delete", "--raw", "/api/v1/namespaces/shop/pods?gracePeriodSeconds=0");
  kubelets.alive.clear();
  await Promise.all(
    nodes.map(({ metadata }) => lab.kube.remove("nodes", metadata.name, {}, signal)),
  );
}

await prove("predict", 30, async ({ seed, count, only }) => {
  await using lab = await startKubeLab(LAB);
  // The lab's own node renews its lease too slowly for this grace period.
  await kubectl(lab, "delete", "nodes", "--all");
  await create(lab, [
    { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } },
    ...Object.entries(PRIORITIES).map(([name, value]) => ({
      apiVersion: "scheduling.k8s.io/v1",
      kind: "PriorityClass",
      metadata: { name },
      value,
    })),
  ]);
  using kubelets = playKubelets(lab.kube, signal);
  const all: Compared[] = [];
  for (let index = 0; index < count; index++) {
    if (only !== "" && !only.split(",").includes(String(index))) continue;
    const random = seededRandom(seed + index);
    const cluster = randomCluster(random, index);
    const compared = await tryCluster(lab, kubelets, cluster, random);
    const differing = compared.filter(
      ({ result }) => result === "wrong" || result === "called safe",
    );
    console.log(
      [
        `cluster ${index}: ${differing.length} of ${compared.length} differ`,
        ...differing.map(({ result, text }) => `${result}: ${text}`),
      ].join("\n  "),
    );
    all.push(...compared);
    await clear(lab, kubelets, cluster);
  }
  const tally = (some: readonly Compared[], ...results: readonly string[]): number =>
    some.filter(({ result }) => results.includes(result)).length;
  const affected = all.filter(({ isAffected }) => isAffected);
  const share = (some: readonly Compared[]): number =>
    (100 * tally(some, "exact", "may")) / some.length;
  return {
    figures: [
      `${share(all).toFixed(1)} % of ${all.length} answers on ${only === "" ? count : only.split(",").length} clusters agreed, and ${share(affected).toFixed(1)} % of the ${affected.length} for affected workloads`,
      `${tally(all, "may")} of those that agreed said "may", and the outcome was no worse`,
      `${tally(all, "wrong")} were wrong, and ${tally(all, "unknown")} were "unknown", which doesn't count as agreeing`,
      `${tally(all, "called safe")} workloads that stayed down were called safe`,
    ],
    failures: [
      ...(share(all) >= 95 ? [] : ["fewer than 95 % of the answers agreed"]),
      ...all.filter(({ result }) => result === "called safe").map(({ text }) => text),
    ],
  };
});
