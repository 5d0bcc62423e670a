// A fault's impact on the cluster's workloads, read just before it is injected.

import { counted, type Message, say } from "../../text/say.ts";
import { RUN_LABEL } from "../kube/client.ts";
import { isMirrorPod } from "../kube/node-bound-pods.ts";
import { isNodePod } from "../kube/node-pods.ts";
import type { Pod } from "../kube/objects.ts";
import { ownerKind, podOwnerName } from "../kube/pod-owner.ts";
import { isPodHealthy } from "../kube/pod-status.ts";
import { isSystemNamespace } from "../kube/workload-status.ts";
import type { ProbeSpec } from "../probe.ts";
import type { NodeData } from "./nodes/node-data.ts";

export type LostWorkload = {
  /** "shop/cart" */
  readonly name: string;
  readonly pods: number;
  /** The cluster has no other ready DNS pod. */
  readonly isDns?: true;
};

export type Reach = {
  /**
   * StatefulSets of a watched namespace that lose all their pods with a node, and that no probe of
   * replicas covers.
   */
  readonly stranded?: readonly string[];
  /** Workloads that lose all of their ready pods, cluster DNS first. */
  readonly lost: readonly LostWorkload[];
  /** Number of further workloads that didn't fit in the journal line. */
  readonly moreLost?: number;
  /** The team's workloads that lose any pod. Absent if there are none or too many. */
  readonly hit?: readonly string[];
  /** No ready pod is spared, so spreading a workload would not have helped. */
  readonly isEverywhere?: true;
  /** Ids of the `workload-ready` probes whose workloads have no pod on the fault's nodes. */
  readonly missedProbes?: readonly string[];
  /** A few nodes that do run their pods. */
  readonly watchedNodes?: readonly string[];
  /** Set if a drain evicts none of the team's pods: a few nodes that do run some. */
  readonly teamElsewhere?: readonly string[];
  /** The fault also hits etcd members or API servers, which may be the playbook's purpose. */
  readonly hitsControlPlane?: true;
  /** The pods could not be listed, so nothing above is known. */
  readonly isUnread?: true;
  /** Set if a drain moves pods that write to their node's disk. */
  readonly nodeData?: NodeData;
  /** Services that stop answering on the drained node's own address. */
  readonly localServices?: readonly string[];
};

const OWN_LABEL_PREFIX = RUN_LABEL.slice(0, RUN_LABEL.indexOf("/") + 1);
const OWNER_KINDS: Readonly<Record<string, string>> = {
  ReplicaSet: "deployments",
  StatefulSet: "statefulsets",
  DaemonSet: "daemonsets",
};

export function watchingProbes(probes: readonly ProbeSpec[]): readonly ProbeSpec[] {
  return probes.filter(({ type }) => type === "workload-ready");
}

/** Whether a pod is ready, and neither a static pod nor one of Firedrill's own. */
export function isWorkloadPod(pod: Pod): boolean {
  return isPodHealthy(pod) && !isMirrorPod(pod) && !isOwnPod(pod);
}

export function isOwnPod({ metadata: { name, labels = {} } }: Pod): boolean {
  return isNodePod(name) || Object.keys(labels).some((key) => key.startsWith(OWN_LABEL_PREFIX));
}

/** A pod of the team's application. DaemonSets run everywhere, and Jobs come and go. */
export function isTeamPod(pod: Pod): boolean {
  return (
    isWorkloadPod(pod) &&
    !isSystemNamespace(pod.metadata.namespace) &&
    !["DaemonSet", "Job"].includes(ownerKind(pod) ?? "")
  );
}

export function isDnsPod({ metadata: { labels = {} } }: Pod): boolean {
  return (
    labels["k8s-app"] === "kube-dns" ||
    labels["dns.operator.openshift.io/daemonset-dns"] !== undefined
  );
}

/** Whether a `workload-ready` probe counts this pod. */
export function isWatchedBy(
  { params: { namespace, name, kind = "all" } }: ProbeSpec,
  pod: Pod,
): boolean {
  const own = OWNER_KINDS[ownerKind(pod) ?? ""];
  if (own === undefined || (kind !== "all" && kind !== own)) return false;
  if (namespace !== undefined && namespace !== pod.metadata.namespace) return false;
  return (
    typeof name !== "string" || podOwnerName(pod) === `${pod.metadata.namespace ?? ""}/${name}`
  );
}

export function describeLost({ name, pods, isDns }: LostWorkload): Message {
  const count = say`${counted(pods, "pod")}`;
  return isDns === true ? say`cluster DNS (${name}, ${count})` : say`${name} (${count})`;
}
