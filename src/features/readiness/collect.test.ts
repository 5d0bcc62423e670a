import { expect, test } from "vitest";
import {
  checkReady,
  pod,
  type ReadyCluster,
  readyCluster,
} from "../../../test/support/ready-cluster.ts";
import { subjectGroup, subjectResource } from "../../core/kube/permission.ts";
import { CHECK_PERMISSIONS } from "./permissions.ts";

test("with only a kubeconfig, API-based rules run and the rest are listed with a reason", async () => {
  const cluster = { ...readyCluster(), reachable: false };
  const { findings, notChecked, passed } = await checkReady(cluster);
  expect(findings).toEqual([]);
  expect(notChecked.map(({ rule }) => rule)).toEqual([
    "etcd-health",
    "etcd-peer-links",
    "etcd-database",
    "etcd-fsync",
    "etcd-commit",
    "certificates",
    "kubelet-server",
    "single-server",
    "clocks",
  ]);
  expect(notChecked.filter(({ unread }) => unread)).toEqual([]);
  expect(notChecked[5]?.why).toContain("add SSH");
  // Members are counted by their pods.
  expect(passed).toContain("etcd-members");
  cluster.api["/api/v1/pods"].shift();
  expect((await checkReady(cluster)).findings.map(({ id }) => id)).toEqual(["etcd-members"]);
});

test("a forbidden resource skips only the rules that need it", async () => {
  const cluster = readyCluster();
  cluster.refused["/api/v1/services"] = 403;
  const { findings, notChecked } = await checkReady(cluster);
  expect(findings).toEqual([]);
  const why = "not allowed to read services: grant access with a ClusterRole";
  expect(notChecked).toEqual([
    { rule: "single-replica", why, unread: true },
    { rule: "webhooks", why, unread: true },
  ]);
});

test("long lists are read page by page", async () => {
  const cluster = readyCluster();
  for (let index = 0; index < 1200; index++)
    cluster.api["/api/v1/pods"].push(pod("many", `p-${index}`, "w-1", {}, "DaemonSet", "many"));
  expect((await checkReady(cluster)).findings).toEqual([]);
  expect(cluster.asked.filter((path) => path.startsWith("/api/v1/pods"))).toEqual([
    "/api/v1/pods?limit=500",
    "/api/v1/pods?limit=500&continue=500",
    "/api/v1/pods?limit=500&continue=1000",
  ]);
});

test("an API error marks the affected rules as not checked instead of aborting", async () => {
  const cluster = readyCluster();
  cluster.refused["/apis/policy/v1/poddisruptionbudgets"] = 500;
  expect((await checkReady(cluster)).notChecked).toEqual([
    {
      rule: "disruption-budgets",
      why: "/apis/policy/v1/poddisruptionbudgets: HTTP 500",
      unread: true,
    },
  ]);
});

test("the check role grants exactly the lists that are read", async () => {
  const cluster = readyCluster();
  delete cluster.api["/apis/metrics.k8s.io/v1beta1/nodes"];
  await checkReady(cluster);
  const read = cluster.asked.flatMap((path) => {
    const [, group = "", resource = ""] =
      /^\/apis?\/(?:([a-z0-9.]+)\/)?v[^/]+\/(?:namespaces\/[^/]+\/)?([a-z]+)(?:\?|$)/.exec(path) ??
      [];
    return resource === "" ? [] : [`${resource}.${group}`];
  });
  const listed = CHECK_PERMISSIONS.filter(({ verbs }) => verbs.includes("list")).map(
    ({ on }) => `${subjectResource(on)}.${subjectGroup(on)}`,
  );
  expect(new Set(listed)).toEqual(new Set(read));
});

async function listUnread(cluster: ReadyCluster): Promise<readonly string[]> {
  return (await checkReady(cluster)).notChecked.flatMap(({ rule, unread }) => (unread ? rule : []));
}

test.each([
  ["/api/v1/nodes/w-1/proxy/configz", 503, "kubelet-rotation"],
  ["/api/v1/nodes/w-1/proxy/metrics", 403, "container-relist"],
  ["/api/v1/namespaces/kube-system/configmaps/kube-proxy", 403, "single-server"],
])("a rule that could read only a part is unread: %s", async (path, status, rule) => {
  const cluster = readyCluster();
  cluster.refused[path] = status;
  expect(await listUnread(cluster)).toEqual([rule]);
});

test("the kubelet of an unready or simulated node is no promise", async () => {
  const cluster = readyCluster();
  const [down, simulated] = cluster.api["/api/v1/nodes"].slice(3);
  down.status.conditions = [{ type: "Ready", status: "Unknown" }];
  simulated.metadata.annotations = { "kwok.x-k8s.io/node": "fake" };
  for (const node of ["w-1", "w-2"]) cluster.refused[`/api/v1/nodes/${node}/proxy/configz`] = 503;
  expect(await listUnread(cluster)).toEqual([]);
});

test("a denied API is a promise only if it is installed", async () => {
  const cluster = readyCluster();
  cluster.outside = { ...cluster.outside, backups: [] };
  cluster.refused["/apis/velero.io/v1/backups"] = 403;
  cluster.api["/apis"] = { groups: [{ name: "apps" }] };
  expect(await listUnread(cluster)).toEqual([]);
  cluster.api["/apis"].groups.push({ name: "velero.io" });
  expect(await listUnread(cluster)).toEqual(["backup-age"]);
});
