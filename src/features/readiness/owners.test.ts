// Rules identify a workload by the owner of its pods.
import { describe, expect, test } from "vitest";
import {
  ago,
  checkReady,
  findingIds,
  pod,
  type ReadyCluster,
  readyCluster,
} from "../../../test/support/ready-cluster.ts";

const PODS = "/api/v1/pods";
type Labels = Readonly<Record<string, string>>;

function ownedBy(kind: string, name: string): object {
  return { ownerReferences: [{ kind, name, controller: true }] };
}

function addService(
  { api }: ReadyCluster,
  namespace: string,
  name: string,
  selector: Labels,
): void {
  api["/api/v1/services"].push({ metadata: { namespace, name }, spec: { selector } });
}

/** The first instance is the primary. */
function addInstances(
  { api }: ReadyCluster,
  kind: string,
  nodes: readonly string[],
  labels: Labels = {},
): void {
  for (const [index, node] of nodes.entries()) {
    const role = index === 0 ? "primary" : "replica";
    api[PODS].push(
      pod(
        "data",
        `db-${index}`,
        node,
        { app: "db", role, "spilo-role": role, ...labels },
        kind,
        "db",
      ),
    );
  }
}

describe("a budget that never allows an eviction", () => {
  const zalando = { "cluster-name": "db", "spilo-role": "primary" };
  test.each<[string, string, number, object, Labels, string | null]>([
    [
      "an operator's, with a standby",
      "Cluster",
      2,
      ownedBy("Cluster", "db"),
      { role: "primary" },
      "low",
    ],
    [
      "an operator's, without one",
      "Cluster",
      1,
      ownedBy("Cluster", "db"),
      { role: "primary" },
      "medium",
    ],
    [
      "an operator's, over all instances",
      "Cluster",
      2,
      ownedBy("Cluster", "db"),
      { app: "db" },
      "medium",
    ],
    ["Zalando's", "StatefulSet", 2, { name: "postgres-db-pdb" }, zalando, "low"],
    [
      "a person's, for a primary that no operator moves",
      "StatefulSet",
      2,
      {},
      { role: "primary" },
      "medium",
    ],
    ["Longhorn's", "InstanceManager", 1, {}, { app: "db" }, "low"],
    [
      "Strimzi's, without its drain cleaner",
      "StrimziPodSet",
      2,
      ownedBy("Kafka", "db"),
      { app: "db" },
      "medium",
    ],
    ["over pods that a drain leaves alone", "DaemonSet", 2, {}, { app: "db" }, null],
  ])("%s", async (_what, kind, count, metadata, matchLabels, severity) => {
    const cluster = readyCluster();
    addInstances(cluster, kind, ["w-1", "w-2"].slice(0, count), { "cluster-name": "db" });
    cluster.api["/apis/policy/v1/poddisruptionbudgets"].push({
      metadata: { namespace: "data", name: "db", ...metadata },
      spec: { selector: { matchLabels } },
      status: { expectedPods: 1, desiredHealthy: 1, currentHealthy: 1, disruptionsAllowed: 0 },
    });
    expect((await checkReady(cluster)).findings.map((finding) => finding.severity)).toEqual(
      severity === null ? [] : [severity],
    );
  });
});

describe("replicas", () => {
  test.each([
    [["w-1"], ["medium single-replica/data/cluster/db"]],
    [["w-1", "w-1"], ["medium same-node/data/cluster/db"]],
    [["w-1", "w-2"], []],
  ])("owned directly by an operator, on nodes %j", async (nodes, found) => {
    const cluster = readyCluster();
    addInstances(cluster, "Cluster", nodes);
    addService(cluster, "data", "db-rw", { role: "primary" });
    expect(await findingIds(cluster)).toEqual(found);
  });

  test.each<[string, object, boolean, number]>([
    ["instances of one operator", ownedBy("PostgresCluster", "db"), false, 0],
    ["a canary behind the same service", {}, true, 0],
    ["two applications", {}, false, 2],
  ])("spread over single-replica workloads: %s", async (_what, metadata, isShared, count) => {
    const cluster = readyCluster();
    for (const [index, name] of ["a", "b"].entries()) {
      cluster.api["/apis/apps/v1/statefulsets"].push({
        metadata: { namespace: "data", name, ...metadata },
        spec: { replicas: 1 },
      });
      cluster.api[PODS].push(
        pod("data", `${name}-0`, `w-${index + 1}`, { app: "db", name }, "StatefulSet", name),
      );
      addService(cluster, "data", name, isShared ? { app: "db" } : { name });
    }
    expect(await findingIds(cluster)).toHaveLength(count);
  });
});

test.each<[string, string, object, readonly string[]]>([
  ["of negative priority", "StatefulSet", { priority: -10 }, []],
  [
    "of a class for placeholders",
    "StatefulSet",
    { priority: 1, priorityClassName: "overprovisioning" },
    [],
  ],
  [
    "in a batch scheduler's queue",
    "Job",
    { schedulerName: "volcano" },
    ["low pending-pods/data/cronjob/x"],
  ],
  ["of a CronJob", "Job", {}, ["medium pending-pods/data/cronjob/x"]],
])("pending-pods evaluates an unscheduled pod: %s", async (_what, kind, spec, found) => {
  const cluster = readyCluster();
  const waiting = pod("data", "x-0", undefined, {}, kind, "x-29971234");
  const status = {
    phase: "Pending",
    conditions: [{ type: "PodScheduled", status: "False", reason: "Unschedulable" }],
  };
  cluster.api[PODS].push({ ...waiting, spec: { ...waiting["spec"], ...spec }, status });
  expect(await findingIds(cluster)).toEqual(found);
});

describe("a fresh snapshot of an application's etcd", () => {
  const job = (namespace: string, minutes: number, command: string, spec: object = {}): object => ({
    metadata: { namespace, name: `etcd-backup-${minutes}` },
    spec: {
      jobTemplate: {
        spec: { template: { spec: { containers: [{ command: command.split(" ") }], ...spec } } },
      },
    },
    status: { lastSuccessfulTime: ago(minutes) },
  });
  const withJobs = (...jobs: readonly object[]): ReadyCluster => {
    const cluster = readyCluster();
    cluster.outside = { ...cluster.outside, backups: [] };
    cluster.api["/apis/batch/v1/cronjobs"] = jobs;
    for (const namespace of ["gateway", "kube-system"]) {
      const member = pod(namespace, "store-0", "w-1", { app: "store" }, "DaemonSet", "store");
      cluster.api[PODS].push({
        ...member,
        spec: { containers: [{ name: "store", image: "bitnami/etcd:3.5" }] },
      });
      addService(cluster, namespace, "store", { app: "store" });
    }
    return cluster;
  };
  const stopped = job("backups", 60_000, "etcdctl snapshot save a.db", { hostNetwork: true });

  test.each([
    [
      "by its Service",
      job("other", 5, "etcdctl --endpoints=http://kv.vectors.svc:2379 snapshot save a.db"),
    ],
    [
      "by a short name in kube-system",
      job("kube-system", 5, "etcdctl --endpoints=store:2379 snapshot save a.db"),
    ],
    ["by the pods beside it", job("gateway", 5, "/snapshot.sh")],
    [
      "with a hosted control plane's paths",
      job("t", 5, "etcdctl --cacert=/etc/kubernetes/ca --endpoints=e-0.etcd.t.svc snapshot save a"),
    ],
  ])("recognized %s, does not count as a cluster backup", async (_what, fresh) => {
    expect(await findingIds(withJobs(fresh, stopped))).toEqual(["high backup-age"]);
    expect(await findingIds(withJobs(fresh))).toEqual(["high backup-age"]);
  });

  test("a job of unknown ownership does not hide a stale backup, and alone leaves the rule unchecked", async () => {
    const fresh = job("other", 5, "etcdctl --endpoints=https://10.0.1.1:2379 snapshot save a.db");
    expect(await findingIds(withJobs(fresh, stopped))).toEqual(["high backup-age"]);
    const { findings, notChecked } = await checkReady(withJobs(fresh));
    expect([findings, notChecked.map(({ rule }) => rule)]).toEqual([[], ["backup-age"]]);
  });
});

test("restoring one backup does not vouch for another", async () => {
  const cluster = readyCluster();
  const restores = [
    { run: "A", playbook: "p", backup: "/a", at: ago(60), failure: "It is cut short." },
    { run: "B", playbook: "p", backup: "/b", at: ago(5) },
    { run: "C", playbook: "p", backup: "/c", at: ago(60 * 24 * 200) },
  ];
  expect(await findingIds({ ...cluster, outside: { ...cluster.outside, restores } })).toEqual([
    "medium restore-drill//a",
    "medium restore-drill//c",
  ]);
});
