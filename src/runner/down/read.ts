// Compares workloads, nodes and Services with their state before the first fault.

import type { KubeClient } from "../../core/kube/client.ts";
import { isBeingDeleted } from "../../core/kube/deletion.ts";
import { findDaemonSet } from "../../core/kube/node-bound-pods.ts";
import { isNodeReady } from "../../core/kube/node-status.ts";
import {
  type Node,
  objectName,
  type Pod,
  type Service,
  type Workload,
} from "../../core/kube/objects.ts";
import { isPodHealthy } from "../../core/kube/pod-status.ts";
import {
  listWorkloads,
  readWorkloadStatus,
  WORKLOAD_KINDS,
} from "../../core/kube/workload-status.ts";
import type { Working } from "../../core/records/down.ts";
import { orUnknown } from "../../util/attempt.ts";
import { isLeaving } from "./leaving.ts";
import { readLostServices } from "./services.ts";

export interface Baseline {
  /** By the wall clock. Older events explain nothing. */
  readonly sinceMs: number;
  readonly working: readonly Working[];
}

export interface Shortage {
  readonly was: Working;
  readonly has: number;
  readonly object: Workload | Node | Service;
}

export function workingKey({ kind, name }: Pick<Working, "kind" | "name">): string {
  return `${kind}/${name}`;
}

/**
 * Lists what has less than before the first fault. Deleting or scaling is the team's or an
 * autoscaler's choice, and causes no shortage.
 */
export async function readShortages(
  kube: KubeClient,
  working: readonly Working[],
  signal: AbortSignal,
): Promise<readonly Shortage[]> {
  const before = new Map(working.map((each) => [workingKey(each), each]));
  const short = (await readAvailability(kube, working, signal)).flatMap((now) => {
    const { available, desired, object } = now;
    const was = before.get(workingKey(now));
    if (was === undefined || isBeingDeleted(object)) return [];
    return available < Math.min(was.had, desired) ? [{ was, has: available, object }] : [];
  });
  const services = await readLostServices(kube, working, signal);
  return [...short, ...services.map((each) => ({ ...each, has: 0 }))];
}

export async function readAvailability(
  kube: KubeClient,
  working: readonly Working[],
  signal: AbortSignal,
) {
  const [nodes, workloads] = await Promise.all([
    kube.list<Node>("nodes", {}, signal),
    listWorkloads(kube, { kinds: WORKLOAD_KINDS }, signal),
  ]);
  const victims = new Set(working.filter(({ isVictim }) => isVictim).map(({ name }) => name));
  const leaving = nodes.items.filter((node) =>
    isLeaving(node, { isVictim: victims.has(node.metadata.name) }),
  );
  const departed = await countDepartedPods(kube, leaving, signal);
  return [
    ...nodes.items.map((object) => ({
      kind: "nodes" as const,
      name: object.metadata.name,
      object,
      available: Number(isNodeReady(object)),
      desired: leaving.includes(object) ? 0 : 1,
    })),
    ...workloads.map(({ kind, object }) => {
      const name = objectName(object);
      const { available, desired } = readWorkloadStatus(kind, object);
      const excused = kind === "daemonsets" ? (departed.get(name) ?? 0) : 0;
      return { kind, name, object, available, desired: desired - excused };
    }),
  ];
}

/** By DaemonSet, which goes on counting a departing node until that is deleted. */
async function countDepartedPods(
  kube: KubeClient,
  leaving: readonly Node[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>();
  for (const node of leaving) {
    const fieldSelector = `spec.nodeName=${node.metadata.name}`;
    const pods = await orUnknown(kube.list<Pod>("pods", { fieldSelector }, signal));
    for (const pod of pods?.items ?? []) {
      const owner = findDaemonSet(pod);
      if (owner === null || isPodHealthy(pod)) continue;
      const name = `${pod.metadata.namespace}/${owner.name}`;
      counts.set(name, (counts.get(name) ?? 0) + 1);
    }
  }
  return counts;
}
