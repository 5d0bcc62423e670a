// Fits the starter drills on workloads to what the cluster runs. Read-only.
import { getPath } from "../../../../core/kube/api-signs.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { drainFilter } from "../../../../core/kube/eviction/drain-filter.ts";
import { selectorMatches } from "../../../../core/kube/label-selector.ts";
import { type Node, objectName, type Pod, type Service } from "../../../../core/kube/objects.ts";
import { isPodHealthy } from "../../../../core/kube/pod-status.ts";
import { isExposed, isForMetrics, toBackend } from "../../../../core/kube/service-purpose.ts";
import { selectsLabels } from "../../../../core/kube/service-selector.ts";
import {
  type FoundWorkload,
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
import { orUnknown } from "../../../../util/attempt.ts";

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
  const [workloads, services] = await Promise.all([
    listWorkloads(kube, { kinds: WORKLOAD_KINDS }, signal),
    // Services only rank the candidates, and a role for pod-kill need not list them.
    orUnknown(kube.list<Service>("services", {}, signal)),
  ]);
  const ranked = workloads
    .filter((each) => canSparePod(each) && hasOwnSelector(each, workloads))
    .map((each) => ({ app: each.object, rank: rankAudience(each, services?.items ?? []) }))
    .toSorted((a, b) => b.rank - a.rank || (objectName(a.app) < objectName(b.app) ? -1 : 1));
  if (ranked.length === 0)
    return {
      reason: say`no Deployment outside the system namespaces has two or more replicas, all ready, and labels of its own; scale one up, or name the pods in a copy: firedrill init --from workloads/pod-loss`,
    };
  const versions = ranked.map(({ app, rank }) => {
    const labels = Object.entries(app.spec?.selector?.matchLabels ?? {});
    const selector = labels
      .map((pair) => pair.join("="))
      .toSorted()
      .join(",");
    const set = { namespace: app.metadata.namespace ?? "", selector };
    return { set, text: withDefaults(rank > 0 ? probeOwnServices(text) : text, set) };
  });
  return { versions };
};

function canSparePod({ kind, object: { metadata, spec, status } }: FoundWorkload): boolean {
  const wanted = spec?.replicas ?? 1;
  return (
    kind === "deployments" &&
    !isSystemNamespace(metadata.namespace) &&
    wanted > 1 &&
    (status?.availableReplicas ?? 0) >= wanted
  );
}

/** A selector that also matches another workload could kill that one's only pod. */
function hasOwnSelector({ object }: FoundWorkload, all: readonly FoundWorkload[]): boolean {
  const { matchLabels = {} } = object.spec?.selector ?? {};
  return (
    Object.keys(matchLabels).length > 0 &&
    !all.some(
      ({ object: other }) =>
        other !== object &&
        other.metadata.namespace === object.metadata.namespace &&
        selectorMatches({ matchLabels }, other.spec?.template?.metadata?.labels),
    )
  );
}

/** Counts the signs that customers use the workload. Zero without a Service for clients. */
function rankAudience({ object }: FoundWorkload, services: readonly Service[]): number {
  const template = object.spec?.template;
  const own = services.filter(
    (service) =>
      service.metadata.namespace === object.metadata.namespace &&
      selectsLabels(service.spec?.selector, template?.metadata?.labels) &&
      !isForMetrics(service, toBackend(getPath(template, "spec"))),
  );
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
