// Builds a prediction's lookups over the objects read from a cluster, once for all its scenarios.
// "The copy" is the temporary control plane in which the scenarios are played.

import { isOlderMinor } from "../../core/versions.ts";
import { say, type Text } from "../../text/say.ts";
import { type Autoscaler, listAutoscalers } from "./autoscalers.ts";
import {
  type Budget,
  type Doubt,
  dependsOnPods,
  hardSpreadRules,
  type Objects,
  requiredTerms,
  type Selecting,
  type Snapshot,
  type SourceNode,
  type SourcePod,
} from "./cluster.ts";
import { indexBySelector } from "./index-by-selector.ts";
import { indexVolumes, type Volumes } from "./index-volumes.ts";
import { indexWebhooks, listWebhooks, type ServedWebhook } from "./index-webhooks.ts";
import { resize } from "./sizes.ts";

export interface Cluster {
  readonly snapshot: Snapshot;
  /** What goes into the copy: pods that have a node, and only the volumes that they use. */
  readonly objects: Objects;
  readonly nodes: ReadonlyMap<string, SourceNode>;
  readonly podsByNode: ReadonlyMap<string, readonly SourcePod[]>;
  readonly podsByWorkload: ReadonlyMap<string, readonly SourcePod[]>;
  /** Pending pods whose rules a loss can loosen, so that they take room, or preempt. */
  readonly hopeful: readonly SourcePod[];
  readonly staticPods: readonly SourcePod[];
  readonly webhooks: readonly ServedWebhook[];
  readonly dnsPods: readonly SourcePod[];
  readonly autoscalers: readonly Autoscaler[];
  readonly budgets: (pod: SourcePod) => readonly Budget[];
  /** A spread rule that must hold counts the pod. */
  readonly isCounted: (pod: SourcePod) => boolean;
  readonly isPinned: (pod: SourcePod) => boolean;
  readonly volumes: Volumes;
  /** A pod that is not ready, and that a StatefulSet waits for before it creates this one. */
  readonly findPredecessor: (pod: SourcePod) => SourcePod | undefined;
}

const MAX_HOPEFUL = 50;
const POD_RESOURCES_SINCE = "1.34";

export function indexCluster(snapshot: Snapshot, schedulerVersion: string): Cluster {
  const source = snapshot.objects;
  const nodes = new Map(source.nodes.map((node) => [node.name, node]));
  const volumes = indexVolumes(source);
  const findDoubt = indexDoubts(snapshot, volumes, schedulerVersion);
  const owners = new Map(
    [...source.replicasets, ...source.statefulsets].map((each) => [
      `${each.metadata.namespace}/${each.metadata.name}`,
      each,
    ]),
  );
  const findOwner = ({ namespace, owner }: SourcePod): Selecting | undefined =>
    owners.get(`${namespace}/${owner?.name}`);
  const pods = source.pods
    .filter(({ node }) => nodes.has(node))
    .map(
      (pod): SourcePod => ({
        ...pod,
        claims: pod.claims.filter((name) => volumes.find(pod, name) !== undefined),
        doubt: findDoubt(pod),
        ...compareTemplate(snapshot, pod, findOwner(pod)),
      }),
    );
  const used = pods.flatMap((pod) => pod.claims.flatMap((name) => volumes.find(pod, name) ?? []));
  const objects: Objects = {
    ...source,
    pods,
    persistentvolumeclaims: [...new Set(used.map(({ claim }) => claim))],
    persistentvolumes: [...new Set(used.map(({ volume }) => volume))],
  };
  const unready = Map.groupBy(
    source.pods.filter(({ isReady }) => !isReady),
    ({ workload }) => workload,
  );
  const spreading = indexSpreadRules(pods);
  return {
    snapshot,
    objects,
    nodes,
    podsByNode: Map.groupBy(pods, ({ node }) => node),
    podsByWorkload: Map.groupBy(
      pods.filter(({ component }) => component === null),
      ({ workload }) => workload,
    ),
    hopeful: source.pods
      .filter(
        ({ node, rules, claims, doubt }) =>
          node === "" && doubt === null && claims.length === 0 && dependsOnPods(rules),
      )
      .toSorted((a, b) => (b.rules.priority ?? 0) - (a.rules.priority ?? 0))
      .slice(0, MAX_HOPEFUL),
    staticPods: pods.filter(({ component }) => component !== null),
    webhooks: indexWebhooks(objects),
    dnsPods: pods.filter(
      ({ isReady, labels }) =>
        isReady &&
        (labels["k8s-app"] === "kube-dns" || "dns.operator.openshift.io/daemonset-dns" in labels),
    ),
    autoscalers: listAutoscalers(snapshot, [
      ...pods,
      ...source.pods.filter(({ node }) => node === ""),
    ]),
    budgets: indexBySelector(source.poddisruptionbudgets, ({ selector }) => selector),
    isCounted: (pod) => spreading(pod).length > 0,
    isPinned: (pod) => findOwner(pod)?.isPinned === true,
    volumes,
    findPredecessor: (pod) =>
      pod.controller === "statefulset" && findOwner(pod)?.isParallel !== true
        ? unready.get(pod.workload)?.find((other) => ordinal(other) < ordinal(pod))
        : undefined,
  };
}

function ordinal({ name }: SourcePod): number {
  return Number(name.slice(name.lastIndexOf("-") + 1));
}

function indexSpreadRules(pods: readonly SourcePod[]): (pod: SourcePod) => readonly unknown[] {
  const distinct = new Map(
    pods.flatMap(({ namespace, rules }) =>
      hardSpreadRules(rules).map(({ labelSelector }) => {
        const name = JSON.stringify(labelSelector);
        return [`${namespace} ${name}`, { metadata: { namespace, name }, labelSelector }] as const;
      }),
    ),
  );
  return indexBySelector([...distinct.values()], ({ labelSelector }) => labelSelector);
}

/** The widest doubt about a pod. */
function indexDoubts(
  { objects }: Snapshot,
  volumes: Volumes,
  schedulerVersion: string,
): (pod: SourcePod) => Doubt | null {
  const unseen = objects.services.length === 0 ? listWebhooks(objects) : [];
  const findObstacle = (pod: SourcePod): Text | null => {
    const webhook = unseen.find(({ mustAdmit }) => mustAdmit("create", pod));
    if (webhook !== undefined)
      return say`the Service of the webhook "${webhook.name}", which admits its pods, was not read`;
    const unknown = pod.claims.find((name) => volumes.find(pod, name) === undefined);
    if (unknown !== undefined) return say`the volume of its claim "${unknown}" was not read`;
    if (pod.rules.resources !== undefined && isOlderMinor(schedulerVersion, POD_RESOURCES_SINCE))
      return say`this scheduler ignores the requests of a whole pod`;
    return null;
  };
  return (pod) => {
    if (pod.doubt !== null && pod.doubt.about !== "obstacles") return pod.doubt;
    const { podAffinity, podAntiAffinity } = pod.rules.affinity ?? {};
    const terms = [...requiredTerms(podAffinity), ...requiredTerms(podAntiAffinity)];
    if (objects.namespaces.length === 0 && terms.some((term) => "namespaceSelector" in term))
      return {
        because: say`its affinity selects namespaces, which were not read`,
        about: "placement",
      };
    const because = pod.doubt?.because ?? findObstacle(pod);
    return because === null ? null : { because, about: "obstacles" };
  };
}

function compareTemplate(
  { objects, unread }: Snapshot,
  { rules, controller }: SourcePod,
  owner: Selecting | undefined,
): Pick<SourcePod, "template"> {
  const sizes = owner?.sizes;
  if (sizes === undefined || resize(rules, sizes, true) === rules) return {};
  // A webhook, such as VPA's, may resize the replacement, and a StatefulSet may use an older template.
  const isExact =
    controller === "replicas" &&
    objects.mutatingwebhookconfigurations.length === 0 &&
    !unread.includes("mutatingwebhookconfigurations");
  return { template: { sizes, isExact } };
}
