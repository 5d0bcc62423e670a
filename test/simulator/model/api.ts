// The Kubernetes API of a cluster: the fake one, with leases, budgets and programs in pods.

import { DATA_LEDGER_POD } from "../../../src/core/data/data-ledger.ts";
import type { KubeClient, PodCommand } from "../../../src/core/kube/client.ts";
import type { KubeObject, Pod, PodDisruptionBudget } from "../../../src/core/kube/objects.ts";
import { isPodHealthy } from "../../../src/core/kube/pod-status.ts";
import { KubeError } from "../../../src/core/kube/status.ts";
import { say } from "../../../src/text/say.ts";
import type { Cluster } from "./cluster.ts";
import {
  budgetStatus,
  hasLeader,
  isKubeletHeard,
  LEADER_ROLES,
  selectPods,
} from "./controllers.ts";
import { listNodeLeases } from "./node-leases.ts";

const RENEW_EVERY_MS = 2000;

export function openApi(cluster: Cluster): KubeClient {
  const { kube } = cluster;
  kube.onEvict = ({ uid }) => enforceBudgets(cluster, uid);
  kube.onExec = (command) => runInPod(cluster, command);
  return {
    ...kube,
    list: async <T extends KubeObject>(
      ...[resource, query, signal]: Parameters<KubeClient["list"]>
    ) => {
      const stored = await kube.list<T>(resource, query, signal);
      return resource === "leases" && query.namespace === "kube-node-lease"
        ? { ...stored, items: listNodeLeases(cluster) as T[] }
        : stored;
    },
    // A token is the name of the control plane that signed it.
    raw: async (path, query, signal) => {
      if (!path.endsWith("/token")) return await kube.raw(path, query, signal);
      await kube.raw("/version", query, signal);
      const token = query.server?.replace("apiserver-", "") ?? "front";
      return { status: 201, body: JSON.stringify({ status: { token } }) };
    },
    get: async <T extends KubeObject>(
      ...[resource, name, query, signal]: Parameters<KubeClient["get"]>
    ) => {
      const stored = await kube.get<T>(resource, name, query, signal);
      return resource === "leases" ? (readLease(cluster, name) as T | null) : stored;
    },
  };
}

/** Computed on reading, so that an idle cluster has no timers. */
export function readRenewTime(cluster: Cluster, role: (typeof LEADER_ROLES)[number]): string {
  const nowMs = cluster.clock.wallNow().getTime();
  return new Date(hasLeader(cluster, role) ? nowMs - (nowMs % RENEW_EVERY_MS) : 0).toISOString();
}

function readLease(cluster: Cluster, name: string): object | null {
  const role = LEADER_ROLES.find((each) => name === `kube-${each}`);
  if (role === undefined) return null;
  const renewTime = readRenewTime(cluster, role);
  return {
    metadata: { name, namespace: "kube-system" },
    spec: { holderIdentity: cluster.plane.leases.get(role)?.identity, renewTime },
  };
}

function enforceBudgets(cluster: Cluster, uid: string): void {
  for (const budget of cluster.kube.all<PodDisruptionBudget>("poddisruptionbudgets")) {
    const isGuarded = selectPods(cluster, budget.metadata.namespace, budget.spec?.selector).some(
      (pod) =>
        pod.metadata.uid === uid &&
        (isPodHealthy(pod) || budget.spec?.unhealthyPodEvictionPolicy !== "AlwaysAllow"),
    );
    if (!isGuarded || budgetStatus(cluster, budget).disruptionsAllowed > 0) continue;
    const message = `The disruption budget ${budget.metadata.name} needs more healthy pods`;
    const causes = [{ reason: "DisruptionBudget", message }];
    throw new KubeError("KUBE_CALL_FAILED", say`${message}`, {
      code: 429,
      reason: "TooManyRequests",
      message,
      retryAfterS: null,
      causes,
    });
  }
}

/** A pod that the API server can reach. */
export function findRunningPod(
  cluster: Cluster,
  isWanted: (metadata: Pod["metadata"]) => boolean,
): Pod | undefined {
  return cluster.kube
    .all<Pod>("pods")
    .find(
      (pod) =>
        isWanted(pod.metadata) &&
        isPodHealthy(pod) &&
        isKubeletHeard(cluster, pod.spec?.nodeName ?? ""),
    );
}

function runInPod(cluster: Cluster, { pod: wanted, argv: [program] }: PodCommand): string {
  const { database, volumeLines } = cluster.state;
  const pod = findRunningPod(cluster, ({ name }) => name === wanted);
  if (pod === undefined) throw new Error(`pod ${wanted} does not answer`);
  if (program === "psql")
    return `${pod.metadata.uid === database.primary ? "primary" : "replica"}|${database.rows.length}`;
  if (wanted === DATA_LEDGER_POD)
    return (program === "cat" ? volumeLines : volumeLines.slice(-1)).join("");
  throw new Error(`the model has no ${program} in pod ${wanted}`);
}
