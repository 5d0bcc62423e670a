// Detects a cluster's distribution conventions, and who runs its datastore and where.

import { getObjects, getString, type RawKube } from "../../core/kube/api-signs.ts";
import {
  type Conventions,
  detectDistribution,
  distributionConventions,
} from "../../core/kube/distributions.ts";
import type { Node } from "../../core/kube/objects.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { readOne } from "../predictions/read/read-list.ts";
import { isControlPlane } from "./collect-machines.ts";
import type { Datastore, PodSummary } from "./seen.ts";

/** Detects conventions from whatever is readable, falling back to kubeadm's. */
export async function detectConventions(
  kube: RawKube | null,
  nodes: readonly Node[],
  signal: AbortSignal,
): Promise<Conventions> {
  const [version, apis] = await Promise.all([
    readOne(kube, "/version", signal),
    readOne(kube, "/apis", signal),
  ]);
  const groups = new Map(
    getObjects(apis, "value", "groups").map((group) => [getString(group, "name"), ""]),
  );
  return distributionConventions(
    detectDistribution({
      gitVersion: getString(version, "value", "gitVersion"),
      groups,
      nodes: nodes.map((node) => ({ ...node })),
    }),
  );
}

export function detectDatastore(
  { datastore }: Conventions,
  { members }: ClusterView,
  nodes: readonly Node[],
): Datastore {
  if (datastore === "etcd" || members.length > 0 || nodes.some(hasEtcdRole)) return "etcd";
  // EKS Anywhere and Google Distributed Cloud run a provider's build on the user's machines.
  if (datastore === "provider") return nodes.some(isControlPlane) ? "etcd" : "provider";
  return datastore === "etcd-if-labelled" && nodes.length === 0 ? "etcd" : "other";
}

/**
 * Whether no control plane node runs etcd, judging by members' machines, else node roles, else the
 * API servers' flags.
 */
export function isEtcdExternal(
  { members }: ClusterView,
  nodes: readonly Node[],
  pods: readonly PodSummary[],
): boolean {
  const planes = nodes.filter(isControlPlane);
  const own = new Set(
    planes.flatMap((node) => [
      node.metadata.name,
      ...getObjects(node, "status", "addresses").map((each) => getString(each, "address")),
    ]),
  );
  const machines = members.flatMap(({ machine }) => machine ?? []);
  if (machines.length > 0) return !machines.some((machine) => own.has(machine));
  if (nodes.some(hasEtcdRole)) return !planes.some(hasEtcdRole);
  const hosts = pods
    .filter(({ isStatic }) => isStatic)
    .flatMap(({ args }) => /--etcd-servers[= ](\S+)/.exec(args.join(" "))?.[1]?.split(",") ?? [])
    .map((url) => url.replace(/^\w+:\/\/|:\d+\/?$|[[\]]/g, ""));
  const isOwn = (host: string): boolean =>
    own.has(host) || own.has(host.split(".")[0] ?? "") || /^(127\.|localhost$|::1$)/.test(host);
  return hosts.length > 0 && !hosts.some(isOwn);
}

function hasEtcdRole({ metadata }: Node): boolean {
  return metadata.labels?.["node-role.kubernetes.io/etcd"] !== undefined;
}
