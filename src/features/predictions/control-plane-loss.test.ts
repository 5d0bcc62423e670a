import { expect, test } from "vitest";
import { node, staticPod } from "../../../test/support/saved-cluster.ts";
import type { Objects } from "./cluster.ts";
import { findControlPlaneLoss, findPossibleQuorumLoss } from "./control-plane-loss.ts";
import { indexCluster } from "./index-cluster.ts";
import { KINDS, RESOURCES } from "./read/kinds.ts";

const NODES = [1, 2, 3].map((at) =>
  node(`n${at}`, null, {
    status: { addresses: [{ type: "InternalIP", address: `10.0.0.${at}` }] },
  }),
);

function findLoss(
  pods: readonly ReturnType<typeof staticPod>[],
  lost: readonly string[],
  saved = NODES,
) {
  const objects = {
    ...Object.fromEntries(RESOURCES.map((resource) => [resource, []])),
    nodes: saved.map(KINDS.nodes.keep),
    pods: pods.map(KINDS.pods.keep),
  } as unknown as Objects;
  const snapshot = { objects, version: "", unread: [], absent: [], autoscalerGroups: null };
  const cluster = indexCluster(snapshot, "v1.34.0");
  const nodes = objects.nodes.filter(({ name }) => lost.includes(name));
  const scenario = { how: "lose", by: "zone", name: "a", nodes } as const;
  return [...findControlPlaneLoss(cluster, scenario), ...findPossibleQuorumLoss(cluster, scenario)]
    .map(({ subject, isCertain }) => (isCertain ? subject : `maybe ${subject}`))
    .join();
}

test.each([
  ["machines outside the cluster", "10.9.0.1 10.9.0.2 10.9.0.3", ["n1"], ""],
  ["all three nodes", "10.0.0.1 10.0.0.2 n3", ["n1"], ""],
  ["all three nodes", "10.0.0.1 10.0.0.2 n3", ["n1", "n3"], "maybe etcd"],
  ["their own nodes", "localhost", ["n1"], "maybe etcd"],
  ["unknown names", "one.example.com two.example.com", ["n1"], "maybe etcd"],
  ["addresses and an unknown name", "10.9.0.1 10.9.0.2 three.example.com", ["n1"], "maybe etcd"],
  ["what may be a balancer", "10.9.0.1", ["n1"], "maybe etcd"],
  ["machines outside the cluster", "10.9.0.1 10.9.0.2 10.9.0.3", ["n1", "n2"], "kube-apiserver"],
])("two API servers with etcd on %s (%s), without %j: %j", (_where, hosts, lost, expected) => {
  const urls = hosts.split(" ").map((host) => `https://${host}:2379`);
  const flag = `--etcd-servers=${urls.join(",")}`;
  const servers = ["n1", "n2"].map((name) => staticPod("kube-apiserver", name, [flag]));
  expect(findLoss(servers, lost)).toBe(expected);
});

test("etcd doesn't count as external if the nodes' addresses are unknown", () => {
  const flag = "--etcd-servers=https://10.0.0.1:2379,https://10.0.0.2:2379";
  const servers = ["n1", "n2"].map((name) => staticPod("kube-apiserver", name, [flag]));
  expect(findLoss(servers, ["n1"], [node("n1", null), node("n2", null)])).toBe("maybe etcd");
});

test("kOps runs etcd under a manager", () => {
  const members = ["n1", "n2", "n3"].map((name) => staticPod("etcd-manager-main", name));
  expect([findLoss(members, ["n1"]), findLoss(members, ["n1", "n2"])]).toEqual(["", "etcd"]);
});
