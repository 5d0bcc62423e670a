// Fits the starter drills on workloads to what the cluster runs. Read-only.
import {
  listSturdyDeployments,
  type SturdyDeployment,
} from "../../../../core/application/sturdy-deployments.ts";
import { getPath } from "../../../../core/kube/api-signs.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { drainFilter } from "../../../../core/kube/eviction/drain-filter.ts";
import { type Node, objectName, type Pod, type Workload } from "../../../../core/kube/objects.ts";
import { isPodHealthy } from "../../../../core/kube/pod-status.ts";
import { isExposed, isForMetrics, toBackend } from "../../../../core/kube/service-purpose.ts";
import {
  isSystemNamespace,
  listWorkloads,
  WORKLOAD_KINDS,
} from "../../../../core/kube/workload-status.ts";
import { repellingTaints } from "../../../../core/target/obstacles.ts";
import {
  BARRIER_TEXT,
  indexBarriers,
  takesPods,
  toPlacedPod,
} from "../../../../core/target/placement.ts";
import { say, type Text } from "../../../../text/say.ts";
import { compareText } from "../../../../util/compare.ts";

export interface Tailored {
  readonly text: string;
  readonly set: Readonly<Record<string, string>>;
}

/** Returns the versions of a playbook to try, best first, or the reason that there is none. */
export type Tailor = (
  text: string,
  cluster: { readonly kube: KubeClient },
  signal: AbortSignal,
) => Promise<{ readonly versions: readonly Tailored[] } | { readonly reason: Text }>;

/** Picks a Deployment that can spare a pod, and prefers one that customers use. */
export const tailorPodKill: Tailor = async (text, { kube }, signal) => {
  const workloads = await listWorkloads(kube, { kinds: WORKLOAD_KINDS }, signal);
  const ranked = (await listSturdyDeployments(kube, workloads, signal))
    .filter(({ object }) => isReadyApp(object))
    .map((each) => ({ ...each, rank: rankAudience(each) }))
    .toSorted((a, b) => b.rank - a.rank || compareText(objectName(a.object), objectName(b.object)));
  if (ranked.length === 0)
    return {
      reason: say`no Deployment outside the system namespaces has two or more ready replicas, labels of its own, no data and no annotation against eviction; name the pods in a copy: firedrill init --from workloads/pod-loss`,
    };
  const versions = ranked.map(({ object, selector, rank }) => {
    const set = { namespace: object.metadata.namespace ?? "", selector };
    return { set, text: withDefaults(rank > 0 ? probeOwnServices(text) : text, set) };
  });
  return { versions };
};

function isReadyApp({ metadata, spec, status }: Workload): boolean {
  return (
    !isSystemNamespace(metadata.namespace) &&
    (status?.availableReplicas ?? 0) >= (spec?.replicas ?? 1)
  );
}

/** Counts the signs that customers use the workload. Zero without a Service for clients. */
function rankAudience({ object, services }: SturdyDeployment): number {
  const backend = toBackend(getPath(object.spec?.template, "spec"));
  const own = services.filter((service) => !isForMetrics(service, backend));
  const isWeb = own
    .flatMap(({ spec }) => spec?.ports ?? [])
    .some(({ name, port }) => port === 80 || name === "http" || name === "web");
  return [own.length > 0, isWeb, own.some(isExposed)].filter(Boolean).length;
}

/** Otherwise the probe takes the namespace's first five Services, which may miss this workload. */
function probeOwnServices(text: string): string {
  return text.replace(/^( +)type: service\n/m, `$&$1selector: \${{ parameters.selector }}\n`);
}

function withDefaults(text: string, values: Tailored["set"]): string {
  return text.replace(
    /^( +(\w+): \{ type: string, default: )[^,]+/gm,
    (line, start: string, name: string) =>
      name in values ? `${start}${JSON.stringify(values[name])}` : line,
  );
}

const EVICT_ALL = {
  ignoreDaemonSets: true,
  deleteEmptyDirData: true,
  force: true,
  daemonSetExists: () => true,
};

/** Names a node if the pods of some others would have nowhere to go. */
export const tailorDrain: Tailor = async (text, { kube }, signal) => {
  const { items: nodes } = await kube.list<Node>("nodes", { cached: true }, signal);
  const open = nodes.filter((node) => takesPods(node) && repellingTaints(node, []).length === 0);
  if (open.length < 2)
    return {
      reason: say`fewer than two nodes are schedulable and untainted, so evicted pods would have nowhere to go`,
    };
  const { items: pods } = await kube.list<Pod>("pods", { cached: true }, signal);
  const evicted = pods.filter(
    (pod) => isPodHealthy(pod) && drainFilter(pod, EVICT_ALL).action === "evict",
  );
  const findBarrier = indexBarriers(nodes, pods.map(toPlacedPod));
  const stranded = evicted.flatMap((pod) => {
    const barrier = findBarrier(toPlacedPod(pod));
    return barrier === null ? [] : [{ pod, barrier }];
  });
  const [first] = stranded;
  if (first === undefined) return { versions: [{ text, set: {} }] };
  const byNode = Map.groupBy(evicted, ({ spec }) => spec?.nodeName);
  const stuck = new Set(stranded.map(({ pod }) => pod.spec?.nodeName));
  const countOwnPods = (node: string): number =>
    byNode.get(node)?.filter(({ metadata }) => !isSystemNamespace(metadata.namespace)).length ?? 0;
  const free = open
    .map(objectName)
    .filter((name) => byNode.has(name) && !stuck.has(name))
    .toSorted((a, b) => countOwnPods(b) - countOwnPods(a));
  return free.length > 0
    ? { versions: free.map((node) => ({ text, set: { node } })) }
    : {
        reason: say`${objectName(first.pod)} would have nowhere to go, because ${BARRIER_TEXT[first.barrier]}; add a node or relax that rule first`,
      };
};
