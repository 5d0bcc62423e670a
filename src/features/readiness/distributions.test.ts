// Healthy non-kubeadm clusters yield no findings, while their real problems are still found.
import { expect, test } from "vitest";
import {
  ago,
  checkReady,
  findingIds,
  type ReadyCluster,
  readyCluster,
} from "../../../test/support/ready-cluster.ts";

const NODES = "/api/v1/nodes";
const PODS = "/api/v1/pods";
const LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";
const VELERO = "/apis/velero.io/v1/backups";

function withoutBackups(): ReadyCluster {
  const cluster = readyCluster();
  return { ...cluster, outside: { ...cluster.outside, backups: [] } };
}

/** Reached by kubeconfig alone, without static pods or leases. */
function makeCluster(gitVersion: string, planes: number): ReadyCluster {
  const cluster = { ...readyCluster(), reachable: false, outside: { backups: [], restores: [] } };
  const { api } = cluster;
  api["/version"] = { gitVersion };
  api[NODES].splice(0, 3 - planes);
  api[PODS] = api[PODS].filter(
    ({ metadata }: { metadata: { namespace: string } }) => metadata.namespace !== "kube-system",
  );
  api[LEASES] = [];
  api[`${NODES}/w-1/proxy/configz`].kubeletconfig.rotateCertificates = false;
  return cluster;
}

const velero = (spec: object, minutes: number): object => ({
  metadata: { namespace: "velero", name: "nightly" },
  spec,
  status: { phase: "Completed", completionTimestamp: ago(minutes) },
});

test("on EKS etcd is the provider's, and only Velero backups of everything count", async () => {
  const cluster = makeCluster("v1.34.4-eks-113cf36", 0);
  cluster.api[VELERO] = [velero({ includedNamespaces: ["shop"] }, 5)];
  const { findings, passed } = await checkReady(cluster);
  expect(findings).toEqual([]);
  expect(passed).not.toContain("backup-age");
  cluster.api[VELERO].push(velero({ includedNamespaces: ["*"] }, 9000));
  expect(await findingIds(cluster)).toEqual(["high backup-age"]);
});

test("a provider's build on the user's own control plane needs backups", async () => {
  expect(await findingIds(makeCluster("v1.34.4-eks-113cf36", 3))).toContain("high backup-age");
});

test("k3s needs leases and snapshots only with etcd", async () => {
  const cluster = makeCluster("v1.34.4+k3s1", 1);
  expect(await findingIds(cluster)).toEqual(["high control-plane-nodes"]);
  cluster.api[NODES][0].metadata.labels["node-role.kubernetes.io/etcd"] = "true";
  expect((await checkReady(cluster)).findings.find(({ id }) => id === "backup-age")?.fix).toContain(
    "k3s etcd-snapshot save",
  );
  expect(await findingIds(makeCluster("v1.34.4+k3s1", 3))).toContain(
    "high leader-election/kube-scheduler",
  );
});

test("OpenShift's scheduler holds a long lease in its own namespace", async () => {
  const cluster = readyCluster();
  const spec = { holderIdentity: "cp-1_a", renewTime: ago(2), leaseDurationSeconds: 137 };
  cluster.api["/apis"] = { groups: [{ name: "config.openshift.io" }] };
  cluster.api[LEASES][1].spec = {};
  cluster.api[LEASES.replace("kube-system", "openshift-kube-scheduler")] = [
    { metadata: { name: "kube-scheduler" }, spec },
  ];
  expect(await findingIds(cluster)).toEqual([]);
  spec.renewTime = ago(10);
  expect(await findingIds(cluster)).toEqual(["high leader-election/kube-scheduler"]);
});

test("a Velero backup does not count as an etcd backup", async () => {
  const cluster = withoutBackups();
  cluster.api[VELERO] = [velero({}, 5)];
  expect(await findingIds(cluster)).toEqual(["high backup-age"]);
});

test.each([
  ["nightly", "etcdctl --endpoints=a snapshot save /b/a.db && find /b -delete", [], true],
  ["etcd-backup", "/run.sh", [], false],
  ["etcd-backup-cleanup", "find /b -delete", ["backup-age"], false],
  ["weekly", "firedrill rehearse-backup s3://etcd/", ["backup-age"], false],
])("a CronJob is judged by its command: %s", async (name, command, found, passes) => {
  const cluster = withoutBackups();
  const template = { spec: { containers: [{ command: ["sh", "-c", command] }] } };
  cluster.api["/apis/batch/v1/cronjobs"] = [
    {
      metadata: { namespace: "kube-system", name },
      spec: { jobTemplate: { spec: { template } } },
      status: { lastSuccessfulTime: ago(5) },
    },
  ];
  const { findings, passed } = await checkReady(cluster);
  expect([findings.map(({ id }) => id), passed.includes("backup-age")]).toEqual([found, passes]);
});

test("an old upload does not make today's snapshot off-cluster", async () => {
  const cluster = readyCluster();
  const backups = [
    { where: "file:///a", newestAt: ago(5), offCluster: false },
    { where: "s3://b/a", newestAt: ago(9000), offCluster: true },
  ];
  expect(await findingIds({ ...cluster, outside: { ...cluster.outside, backups } })).toEqual([
    "medium backup-age/on-cluster",
  ]);
});

test("two control plane nodes are enough with etcd on other machines", async () => {
  const cluster = readyCluster();
  for (const member of cluster.members) Object.assign(member, { machine: `etcd-${member.name}` });
  cluster.api[NODES].shift();
  expect(await findingIds(cluster)).toEqual([]);
  cluster.api[NODES].shift();
  expect(await findingIds(cluster)).toEqual(["high control-plane-nodes"]);
});

test.each([
  ["10.0.1.3", []],
  ["10.0.0.2", ["high control-plane-nodes"]],
  ["127.0.0.1", ["high control-plane-nodes"]],
])("without SSH, etcd's location comes from the API server flags: %s", async (host, found) => {
  const cluster = { ...readyCluster(), reachable: false };
  cluster.api[NODES].shift();
  cluster.api[NODES][0].status.addresses = [{ type: "InternalIP", address: "10.0.0.2" }];
  for (const { spec } of cluster.api[PODS])
    spec.containers[0].args = [
      `--etcd-servers=https://10.0.1.1:2379,https://10.0.1.2:2379,https://${host}:2379`,
    ];
  expect(await findingIds(cluster)).toEqual(found);
});

test.each([
  ["v1.32.9", false],
  ["v1.32.10", true],
])(
  "the minimum etcd version depends on the Kubernetes patch release: %s",
  async (gitVersion, isOld) => {
    const cluster = readyCluster();
    cluster.api["/version"] = { gitVersion };
    for (const member of cluster.members) Object.assign(member, { version: "3.5.16" });
    expect((await findingIds(cluster)).includes("medium etcd-versions/too-old")).toBe(isOld);
  },
);

test.each([
  ["v1.34.4-aliyun.1", "a"],
  ["v1.34.4", "doks.digitalocean.com/node-pool"],
])("etcd counts as provider-run on %s with label %s", async (gitVersion, label) => {
  const cluster = makeCluster(gitVersion, 0);
  cluster.api[NODES][0].metadata.labels = { [label]: "x" };
  cluster.api[VELERO] = [velero({}, 5)];
  expect((await checkReady(cluster)).passed).toContain("backup-age");
});

test("on EKS a Velero restore counts as a restore", async () => {
  const cluster = makeCluster("v1.34.4-eks-113cf36", 0);
  cluster.outside = {
    backups: [],
    restores: [{ run: "R", playbook: "velero-restore", at: ago(60), isOfObjects: true }],
  };
  expect((await checkReady(cluster)).passed).toContain("restore-drill");
});
