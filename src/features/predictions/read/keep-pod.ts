// Trims a pod to the fields that a prediction needs. Only listed fields are kept, so environment,
// commands, images, annotations and mounts never get further than this file.

import { type AnyObject, getObjects, getPath, getString } from "../../../core/kube/api-signs.ts";
import { isMirrorPod } from "../../../core/kube/node-bound-pods.ts";
import type { OwnerReference, Pod } from "../../../core/kube/objects.ts";
import { findController, ownerKey } from "../../../core/kube/pod-owner.ts";
import { isLive, isPodHealthy } from "../../../core/kube/pod-status.ts";
import { say } from "../../../text/say.ts";
import { isObject } from "../../../util/json.ts";
import { urlHost } from "../../../util/net/address.ts";
import { flagValue } from "../../../util/os/flags.ts";
import { parseQuantity } from "../../../util/parse-quantity.ts";
import {
  type Controller,
  type Doubt,
  type Labels,
  PACKING_SCHEDULER,
  type PodRules,
  type Resources,
  type SourcePod,
} from "../cluster.ts";
import { applyHeldSizes, containerKey } from "../sizes.ts";
import { readFlagGroups } from "./node-groups.ts";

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

/**
 * Reduces a pod to the fields that are kept. Null for a pod that has ended or is leaving, and so
 * needs no room.
 */
export function keepPod(object: AnyObject): SourcePod | null {
  const pod = object as unknown as Pod;
  const { metadata, spec = {}, status } = pod;
  if (!isLive(pod)) return null;
  const { namespace = "default", name } = metadata;
  const { nodeName: node = "" } = spec;
  const labels = keepLabels(metadata, "labels");
  const owner = keepOwner(findController(metadata));
  const isStatic = isMirrorPod(pod) || owner?.kind === "Node";
  const component = isStatic ? name.slice(0, -node.length - 1) : null;
  const controller = isStatic ? "node" : classifyOwner(owner);
  const hasImpliedClaim = isObject(getPath(status, "extendedResourceClaimStatus"));
  const rules = applyHeldSizes(keepRules(spec, labels, hasImpliedClaim), status);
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
    rules,
    claims: (spec.volumes ?? []).flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []),
    requests: sumRequests(rules),
    needsScarce: getObjects(spec, "containers").some(needsScarce),
    terminationMs: 1000 * (spec.terminationGracePeriodSeconds ?? DEFAULT_TERMINATION_S),
    doubt: findDoubt(spec, controller === "operator" ? owner : null, hasImpliedClaim),
    ...(name.includes("autoscaler") && { nodeGroups: readFlagGroups(listWords(spec)) }),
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

function findDoubt(
  spec: unknown,
  operator: OwnerReference | null,
  hasImpliedClaim: boolean,
): Doubt | null {
  if (operator !== null)
    return {
      because: say`the operator of ${operator.kind} decides whether its pods are replaced`,
      about: "replacement",
    };
  const scheduler = getString(spec, "schedulerName");
  if (!["", "default-scheduler", PACKING_SCHEDULER].includes(scheduler))
    return {
      because: say`its pods are placed by another scheduler, "${scheduler}"`,
      about: "placement",
    };
  if (hasImpliedClaim || getObjects(spec, "resourceClaims").length > 0)
    return { because: say`its pods claim devices, which are not copied`, about: "obstacles" };
  if (getObjects(spec, "volumes").some((volume) => isObject(volume["ephemeral"])))
    return {
      because: say`each of its pods needs a new volume, which only the storage driver can promise`,
      about: "obstacles",
    };
  return null;
}

function keepRules(spec: unknown, labels: Labels, hasImpliedClaim: boolean): PodRules {
  const containers = (field: string): readonly AnyObject[] =>
    getObjects(spec, field).map((container) => ({
      name: containerKey(field, container),
      image: "none",
      ...pickFields(container, ["restartPolicy"]),
      ...keepResources(container, hasImpliedClaim),
      ports: getObjects(container, "ports")
        .filter(({ hostPort }) => Number(hostPort) > 0)
        .map((port) => pickFields(port, ["containerPort", "hostPort", "hostIP", "protocol"])),
    }));
  const rules: AnyObject = {
    ...pickFields(spec, AS_THEY_ARE),
    ...keepResources(spec, hasImpliedClaim),
    ...(getString(spec, "schedulerName") === PACKING_SCHEDULER && {
      schedulerName: PACKING_SCHEDULER,
    }),
    containers: containers("containers"),
    initContainers: containers("initContainers"),
    affinity: keepAffinity(getPath(spec, "affinity")),
    topologySpreadConstraints: getObjects(spec, "topologySpreadConstraints").map((rule) =>
      resolveLabelKeys(rule, labels),
    ),
  };
  return rules;
}

/** No node lists a device that DRA serves, so the copy would refuse the request everywhere. */
function keepResources(holder: unknown, hasImpliedClaim: boolean): AnyObject {
  const kept = ["requests", "limits"].flatMap((field) => {
    const amounts = Object.entries(keepLabels(holder, "resources", field)).filter(
      ([name]) => !(hasImpliedClaim && name.includes("/")),
    );
    return amounts.length === 0 ? [] : [[field, Object.fromEntries(amounts)]];
  });
  return kept.length === 0 ? {} : { resources: Object.fromEntries(kept) };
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

function listWords(spec: unknown): readonly string[] {
  return getObjects(spec, "containers").flatMap(({ command = [], args = [] }) =>
    [command, args].flat().map(String),
  );
}

function keepPacingFlags(spec: unknown): Labels {
  return Object.fromEntries(
    PACING_FLAGS.flatMap((name) => {
      const value = flagValue(listWords(spec), name);
      return value === undefined ? [] : [[name, value]];
    }),
  );
}

function keepEtcdHosts(spec: unknown): readonly string[] {
  const urls = flagValue(listWords(spec), "etcd-servers")?.split(",") ?? [];
  return urls.map(urlHost);
}
