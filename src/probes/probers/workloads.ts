// Tracks which workloads have their desired pods.
import type { KubeClient } from "../../core/kube/client.ts";
import { objectName, type Pod, type Workload } from "../../core/kube/objects.ts";
import { isPodHealthy } from "../../core/kube/pod-status.ts";
import { isFiredrillObject } from "../../core/kube/run-namespace.ts";
import { capByBefore, findAlreadyDown } from "../../core/kube/state-before.ts";
import {
  capByReadyPods,
  countReadyPods,
  isFullyAvailable,
  type Labels,
  type ReadyPods,
  readWorkloadStatus,
  type WorkloadQuery,
  type WorkloadStatus,
} from "../../core/kube/workload-status.ts";
import type { AlreadyDown } from "../../core/records/down.ts";
import { follow } from "./follow.ts";

export interface WorkloadSelection extends WorkloadQuery {
  readonly silentMs: number | null;
  readonly alreadyDown?: readonly AlreadyDown[] | undefined;
}

interface Health {
  readonly name: string;
  readonly isHealthy: boolean;
}

export interface Workloads extends Disposable {
  readonly first: Promise<unknown>;
  /** Each selected workload, and whether it has its desired pods. */
  readonly health: () => readonly Health[];
  readonly unknownMs: () => number;
}

/**
 * Follows the selected workloads with one watch per kind, plus their pods if a namespace is given.
 * The run's own workloads are excluded, and one that was already down needs only the pods it had.
 */
export function followWorkloads(kube: KubeClient, selection: WorkloadSelection): Workloads {
  const { kinds, namespace, name, silentMs, alreadyDown } = selection;
  const query = {
    ...(namespace === undefined ? {} : { namespace }),
    ...(name === undefined ? {} : { fieldSelector: `metadata.name=${name}` }),
  };
  const followed = kinds.map((resource) =>
    follow<Workload, WorkloadStatus>(kube, {
      resource,
      query,
      keep: (object) => {
        const was = findAlreadyDown(alreadyDown, resource, objectName(object));
        return isFiredrillObject(object) || was?.had === 0
          ? undefined
          : capByBefore(readWorkloadStatus(resource, object), was);
      },
      silentMs,
    }),
  );
  const pods = namespace === undefined ? null : followReadyPods(kube, namespace, silentMs);
  const dropNewcomers = trackNewcomers();
  return {
    first: Promise.all(followed.map(({ first }) => first)),
    health: () => {
      const ready = pods?.ready() ?? null;
      const all = followed.flatMap(({ state }) =>
        [...state()].map(([name, status]) => ({
          name,
          isHealthy: isFullyAvailable(capByReadyPods(status, ready)),
        })),
      );
      return namespace === undefined ? dropNewcomers(all) : all;
    },
    unknownMs: () => Math.max(0, ...followed.map(({ unknownMs }) => unknownMs())),
    [Symbol.dispose]: () => {
      for (const each of followed) each[Symbol.dispose]();
      pods?.[Symbol.dispose]();
    },
  };
}

/** Teams keep deploying during a drill, and a workload's first start is not an outage. */
function trackNewcomers(): (all: readonly Health[]) => readonly Health[] {
  const known = new Set<string>();
  return (all) => {
    const isFirst = known.size === 0;
    for (const { name, isHealthy } of all) if (isFirst || isHealthy) known.add(name);
    return all.filter(({ name }) => known.has(name));
  };
}

/**
 * `ready` is null while the pods are unknown, which is permanent for a user who may not watch them.
 */
function followReadyPods(
  kube: KubeClient,
  namespace: string,
  silentMs: number | null,
): Disposable & { readonly ready: () => ReadyPods | null } {
  let [isListed, isChanged] = [false, false];
  let counted = { size: 0, ready: countReadyPods([]) };
  const keep = (pod: Pod): Labels | undefined => {
    isChanged = true;
    return isPodHealthy(pod) ? (pod.metadata.labels ?? {}) : undefined;
  };
  const pods = follow(kube, { resource: "pods", query: { namespace }, keep, silentMs });
  void pods.first.finally(() => {
    isListed = true;
  });
  return {
    ready: () => {
      // A watch that is merely being replaced still has valid pod data.
      if (pods.unknownMs() > (silentMs ?? 0) || !isListed) return null;
      const { size } = pods.state();
      if (isChanged || size !== counted.size)
        counted = { size, ready: countReadyPods([...pods.state().values()]) };
      isChanged = false;
      return counted.ready;
    },
    [Symbol.dispose]: () => pods[Symbol.dispose](),
  };
}
