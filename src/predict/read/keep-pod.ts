// The fields of a pod that are kept. It is a list of what is allowed, so environment, commands,
// images, annotations and mounts never get further than this file.
import { type AnyObject, getObjects, getPath, getString } from "../../core/kube/api-signs.ts";
import {
  isMirrorPod,
  isPodHealthy,
  type OwnerReference,
  type Pod,
} from "../../core/kube/objects.ts";
import { parseQuantity } from "../../readiness/quantity.ts";
import { findController, ownerKey } from "../../readiness/workloads.ts";
import { flagValue } from "../../system/flag-of.ts";
import { say } from "../../text/say.ts";
import { isObject } from "../../util/json.ts";
import { urlHost } from "../../util/net/address.ts";
import type { Controller, Doubt, Labels, PodRules, Resources, SourcePod } from "../cluster.ts";

const AS_THEY_ARE = ["nodeSelector", "tolerations", "priority", "preemptionPolicy", "overhead"];
const DEFAULT_TERMINATION_S = 30;
const PACING_FLAGS = [
  "node-monitor-grace-period",
  "node-monitor-period",
  "node-eviction-rate",
  "secondary-node-eviction-rate",
  "large-cluster-size-threshold",
  "unhealthy-zone-threshold",
];

const CONTROLLERS: Readonly<Record<string, Controller>> = {
  "apps/v1 ReplicaSet": "replicas",
  "v1 ReplicationController": "replicas",
  "apps/v1 StatefulSet": "statefulset",
  "batch/v1 Job": "job",
  "apps/v1 DaemonSet": "node",
  "v1 Node": "node",
};

export function pickFields(object: unknown, fields: readonly string[]): AnyObject {
  return Object.fromEntries(
    fields.flatMap((field) => {
      const value = getPath(object, field);
      return value === undefined || value === null ? [] : [[field, value]];
    }),
  );
}

export function keepLabels(object: unknown, ...path: readonly string[]): Labels {
  const found = getPath(object, ...path);
  return Object.fromEntries(
    Object.entries(isObject(found) ? found : {}).map(([key, value]) => [key, String(value)]),
  );
}

/** The workload of a pod as the API returns it. */
export function podWorkload({ metadata }: Pod): string {
  const { namespace = "default", name, labels = {} } = metadata;
  return ownerKey({ namespace, name, labels, owner: findController(metadata) });
}

/** Null for a pod that has ended or is leaving, and so needs no room. */
export function keepPod(object: AnyObject): SourcePod | null {
  const pod = object as unknown as Pod;
  const { metadata, spec = {}, status } = pod;
  if (metadata.deletionTimestamp !== undefined) return null;
  if (status?.phase === "Succeeded" || status?.phase === "Failed") return null;
  const { namespace = "default", name } = metadata;
  const { nodeName: node = "" } = spec;
  const labels = keepLabels(metadata, "labels");
  const owner = keepOwner(findController(metadata));
  const isStatic = isMirrorPod(pod) || owner?.kind === "Node";
  const component = isStatic ? name.slice(0, -node.length - 1) : null;
  const controller = isStatic ? "node" : classifyOwner(owner);
  return {
    namespace,
    name,
    labels,
    node,
    workload: podWorkload(pod),
    controller,
    owner,
    component,
    isReady: isPodHealthy(pod),
    isStarting: status?.phase === "Pending",
    startedAt: getString(status, "startTime"),
    rules: keepRules(spec, labels),
    claims: (spec.volumes ?? []).flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []),
    requests: sumRequests(spec),
    needsScarce: getObjects(spec, "containers").some(needsScarce),
    terminationMs: 1000 * (spec.terminationGracePeriodSeconds ?? DEFAULT_TERMINATION_S),
    doubt: findDoubt(spec, controller === "operator" ? owner : null),
    ...(component === "kube-controller-manager" && { flags: keepPacingFlags(spec) }),
    ...(component === "kube-apiserver" && { etcdHosts: keepEtcdHosts(spec) }),
  };
}

function keepOwner(owner: OwnerReference | null): OwnerReference | null {
  if (owner === null) return null;
  const { apiVersion, kind, name, uid } = owner;
  return { apiVersion, kind, name, uid, controller: true };
}

function classifyOwner(owner: OwnerReference | null): Controller {
  return owner === null ? "none" : (CONTROLLERS[`${owner.apiVersion} ${owner.kind}`] ?? "operator");
}

function findDoubt(spec: unknown, operator: OwnerReference | null): Doubt | null {
  if (operator !== null)
    return {
      because: say`the operator of ${operator.kind} decides whether its pods are replaced`,
      about: "replacement",
    };
  const scheduler = getString(spec, "schedulerName");
  if (scheduler !== "" && scheduler !== "default-scheduler")
    return {
      because: say`its pods are placed by another scheduler, "${scheduler}"`,
      about: "placement",
    };
  if (getObjects(spec, "resourceClaims").length > 0)
    return { because: say`its pods claim devices, which are not copied`, about: "obstacles" };
  if (getObjects(spec, "volumes").some((volume) => isObject(volume["ephemeral"])))
    return {
      because: say`each of its pods needs a new volume, which only the storage driver can promise`,
      about: "obstacles",
    };
  return null;
}

function keepRules(spec: unknown, labels: Labels): PodRules {
  const containers = (field: string): readonly AnyObject[] =>
    getObjects(spec, field).map((container, index) => ({
      name: `${field.toLowerCase()}-${index}`,
      image: "none",
      ...pickFields(container, ["restartPolicy"]),
      ...keepResources(container),
      ports: getObjects(container, "ports")
        .filter(({ hostPort }) => Number(hostPort) > 0)
        .map((port) => pickFields(port, ["containerPort", "hostPort", "hostIP", "protocol"])),
    }));
  const rules: AnyObject = {
    ...pickFields(spec, AS_THEY_ARE),
    ...keepResources(spec),
    containers: containers("containers"),
    initContainers: containers("initContainers"),
    affinity: keepAffinity(getPath(spec, "affinity")),
    topologySpreadConstraints: getObjects(spec, "topologySpreadConstraints").map((rule) =>
      resolveLabelKeys(rule, labels),
    ),
  };
  return rules;
}

function keepResources(holder: unknown): AnyObject {
  const resources = pickFields(getPath(holder, "resources"), ["requests", "limits"]);
  return Object.keys(resources).length === 0 ? {} : { resources };
}

/** The API server merged `matchLabelKeys` into these selectors, and would refuse to do it twice. */
function keepAffinity(affinity: unknown): AnyObject {
  const term = (each: unknown): AnyObject =>
    pickFields(each, ["labelSelector", "namespaces", "namespaceSelector", "topologyKey"]);
  const [required, preferred] = [
    "requiredDuringSchedulingIgnoredDuringExecution",
    "preferredDuringSchedulingIgnoredDuringExecution",
  ];
  const betweenPods = ["podAffinity", "podAntiAffinity"]
    .filter((field) => isObject(getPath(affinity, field)))
    .map((field) => [
      field,
      {
        [required]: getObjects(affinity, field, required).map(term),
        [preferred]: getObjects(affinity, field, preferred).map(({ weight, podAffinityTerm }) => ({
          weight,
          podAffinityTerm: term(podAffinityTerm),
        })),
      },
    ]);
  return { ...pickFields(affinity, ["nodeAffinity"]), ...Object.fromEntries(betweenPods) };
}

/** The scheduler merges these keys up to Kubernetes 1.33, and the API server from 1.34. */
function resolveLabelKeys({ matchLabelKeys, ...rule }: AnyObject, labels: Labels): AnyObject {
  const selector = rule["labelSelector"];
  if (!Array.isArray(matchLabelKeys) || !isObject(selector)) return rule;
  const matchLabels = {
    ...keepLabels(selector, "matchLabels"),
    ...pickFields(labels, matchLabelKeys.map(String)),
  };
  return { ...rule, labelSelector: { ...selector, matchLabels } };
}

/** For the room that is left, and the order of placement. The scheduler does its own sums. */
function sumRequests(spec: unknown): Resources {
  const sum = (resource: string): number => {
    const request = (holder: unknown, ...path: readonly string[]): number =>
      parseQuantity(keepLabels(holder, ...path)[resource] ?? "") ?? 0;
    const own = (holder: unknown): number => request(holder, "resources", "requests");
    const first = getObjects(spec, "initContainers");
    const running = [
      ...getObjects(spec, "containers"),
      ...first.filter(({ restartPolicy }) => restartPolicy === "Always"),
    ].reduce((total, container) => total + own(container), 0);
    return Math.max(own(spec), running, ...first.map(own)) + request(spec, "overhead");
  };
  return { cpu: sum("cpu"), memory: sum("memory") };
}

function needsScarce(container: AnyObject): boolean {
  return (
    getObjects(container, "ports").some(({ hostPort }) => Number(hostPort) > 0) ||
    Object.keys(keepLabels(container, "resources", "requests")).some((name) =>
      /\/|^hugepages-/.test(name),
    )
  );
}

function findFlag(spec: unknown, name: string): string | undefined {
  const words = getObjects(spec, "containers").flatMap(({ command = [], args = [] }) =>
    [command, args].flat().map(String),
  );
  return flagValue(words, name);
}

function keepPacingFlags(spec: unknown): Labels {
  return Object.fromEntries(
    PACING_FLAGS.flatMap((name) => {
      const value = findFlag(spec, name);
      return value === undefined ? [] : [[name, value]];
    }),
  );
}

function keepEtcdHosts(spec: unknown): readonly string[] {
  const urls = findFlag(spec, "etcd-servers")?.split(",") ?? [];
  return urls.map(urlHost);
}
