// One round of Kubernetes: the balancer, leader leases, kubelets, the scheduler and the
// controllers.

import { isDeepStrictEqual } from "node:util";
import { selectorMatches } from "../../../src/core/kube/label-selector.ts";
import { isMirrorPod } from "../../../src/core/kube/node-bound-pods.ts";
import { isNodeReady } from "../../../src/core/kube/node-status.ts";
import {
  findCondition,
  KUBE_RESOURCES,
  type KubeObject,
  type KubeResource,
  type LabelSelector,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  type Service,
  type Workload,
} from "../../../src/core/kube/objects.ts";
import { isPodHealthy } from "../../../src/core/kube/pod-status.ts";
import { followers } from "../../support/fake-cluster.ts";
import { isAlive } from "../../support/fake-components.ts";
import { isDropped, podAddress } from "../../support/fake-machines.ts";
import { admitPod } from "./admission.ts";
import type { Cluster } from "./cluster.ts";
import { hasAlarm } from "./etcd.ts";
import { actOutHabit, containerKey, findHabit } from "./habits.ts";
import { isApplication, isMissing, probeLiveness } from "./needs.ts";
import { noteHeardKubelets } from "./node-leases.ts";
import { isOutdated, readAnnotations, rollOut } from "./rollout.ts";

export const LEADER_ROLES = ["controller-manager", "scheduler"] as const;
type LeaderRole = (typeof LEADER_ROLES)[number];

const UNREACHABLE = "node.kubernetes.io/unreachable";
const OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

export function runControllers(cluster: Cluster): void {
  const { kube } = cluster;
  checkApiServers(cluster);
  probeLiveness(cluster);
  if (kube.down.size === kube.servers.length || hasAlarm(cluster)) {
    noteHeardKubelets(cluster, new Set());
    return;
  }
  for (const role of LEADER_ROLES) electLeader(cluster, role);
  const heard = new Set(
    [...cluster.machines.all.keys()].filter((node) => isKubeletHeard(cluster, node)),
  );
  noteHeardKubelets(cluster, heard);
  for (const node of kube.all<Node>("nodes"))
    if (heard.has(node.metadata.name)) runKubelet(cluster, node);
  if (hasLeader(cluster, "scheduler")) schedulePods(cluster);
  promoteDatabase(cluster);
  if (!hasLeader(cluster, "controller-manager")) return;
  for (const node of kube.all<Node>("nodes"))
    if (!heard.has(node.metadata.name)) giveUpNode(cluster, node);
  tendNamespaces(cluster);
  for (const kind of ["deployments", "statefulsets"] as const)
    for (const each of kube.all<Workload>(kind)) scale(cluster, kind, each);
  publishEndpoints(cluster);
  for (const budget of kube.all<PodDisruptionBudget>("poddisruptionbudgets"))
    update(cluster, "poddisruptionbudgets", budget, { status: budgetStatus(cluster, budget) });
}

/** Writes only a difference, because every write starts another round. */
function update(
  { kube }: Cluster,
  resource: KubeResource,
  object: KubeObject,
  fields: object,
): void {
  const updated = { ...object, ...fields };
  if (!isDeepStrictEqual(updated, object)) kube.put(resource, updated);
}

function checkApiServers({ kube, plane, etcd, state, traits, hasLasted }: Cluster): void {
  const served = new Set(followers(etcd).map(({ name }) => `apiserver-${name}`));
  kube.down.clear();
  for (const name of kube.servers) {
    const server = plane.components.get(name);
    const process = `${name} runs as ${server?.pid}`;
    if (!state.started.has(process) && hasLasted(process, traits.apiStartMs))
      state.started.add(process);
    if (!served.has(name)) state.disconnected.add(name);
    else if (state.disconnected.has(name) && hasLasted(`${name} reconnects`, traits.apiReconnectMs))
      state.disconnected.delete(name);
    if (!state.started.has(process) || !isAlive(server) || state.disconnected.has(name))
      kube.down.add(name);
  }
  state.rotation = kube.servers.filter(
    (name) => !kube.down.has(name) || !hasLasted(`${name} fails`, traits.balancerCheckMs),
  );
}

/** As under kubeadm, each candidate talks to the API server on its own node. */
function listCandidates({ plane, kube }: Cluster, role: LeaderRole) {
  return [...plane.components.values()]
    .filter(
      (each) =>
        each.role === role && isAlive(each) && !kube.down.has(each.name.replace(role, "apiserver")),
    )
    .map(({ name, pid }) => ({ holder: name, identity: `host_${pid}` }));
}

export function hasLeader(cluster: Cluster, role: LeaderRole): boolean {
  return listCandidates(cluster, role).some(
    ({ identity }) => identity === cluster.plane.leases.get(role)?.identity,
  );
}

function electLeader(cluster: Cluster, role: LeaderRole): void {
  if (hasLeader(cluster, role) || !cluster.hasLasted(`no ${role}`, cluster.traits.leaseMs)) return;
  const { leases } = cluster.plane;
  const next = listCandidates(cluster, role).find(
    ({ holder }) => cluster.traits.standbyMayLead || holder === leases.get(role)?.holder,
  );
  if (next !== undefined)
    leases.set(role, { ...next, transitions: (leases.get(role)?.transitions ?? 0) + 1 });
}

export function isKubeletHeard(
  { plane, kube, machines, etcd, traits }: Cluster,
  node: string,
): boolean {
  const reaches = (host: string) =>
    (traits.kubeletServers[node] ?? host) === host &&
    !kube.down.has(`apiserver-${host}`) &&
    !isDropped(machines, node, host, 6443);
  return isAlive(plane.components.get(`kubelet-${node}`)) && [...etcd.members.keys()].some(reaches);
}

function listPodsOn({ kube }: Cluster, node: Node): Pod[] {
  return kube.all<Pod>("pods").filter(({ spec }) => spec?.nodeName === node.metadata.name);
}

export function selectPods(
  { kube }: Cluster,
  namespace: string | undefined,
  selector: LabelSelector | undefined,
): Pod[] {
  return kube
    .all<Pod>("pods")
    .filter(
      ({ metadata }) =>
        metadata.namespace === namespace && selectorMatches(selector, metadata.labels),
    );
}

function setNodeReady(cluster: Cluster, node: Node, isReady: boolean): void {
  const taints = (node.spec?.taints ?? []).filter(({ key }) => key !== UNREACHABLE);
  update(cluster, "nodes", node, {
    spec: {
      ...node.spec,
      taints: isReady ? taints : [...taints, { key: UNREACHABLE, effect: "NoExecute" }],
    },
    status: {
      ...node.status,
      conditions: [{ type: "Ready", status: isReady ? "True" : "Unknown" }],
    },
  });
}

function setPodReady(cluster: Cluster, pod: Pod, isReady: boolean): void {
  if (isPodHealthy(pod) === isReady) return;
  const conditions = [{ type: "Ready", status: isReady ? "True" : "False" }];
  update(cluster, "pods", pod, {
    status: {
      ...pod.status,
      phase: "Running",
      podIP: podAddress(pod.spec?.nodeName ?? ""),
      conditions,
    },
  });
}

function runKubelet(cluster: Cluster, node: Node): void {
  const { kube, state, traits, hasLasted } = cluster;
  if (!isNodeReady(node)) setNodeReady(cluster, node, true);
  for (const pod of listPodsOn(cluster, node)) {
    const { namespace, name, deletionTimestamp } = pod.metadata;
    if (deletionTimestamp === undefined && actOutHabit(cluster, pod)) continue;
    const container = containerKey(cluster, pod);
    const { startMs = traits.podStartMs } = findHabit(cluster, pod);
    const isStarting = !state.started.has(container) && !isMissing(cluster, traits.startNeeds);
    if (isStarting && hasLasted(container, startMs)) state.started.add(container);
    const failsReadiness = isApplication(pod) && isMissing(cluster, traits.readinessNeeds);
    if (deletionTimestamp === undefined)
      setPodReady(cluster, pod, state.started.has(container) && !failsReadiness);
    else kube.drop("pods", namespace, name);
  }
}

function giveUpNode(cluster: Cluster, node: Node): void {
  const { kube, clock, traits, hasLasted } = cluster;
  const { name } = node.metadata;
  if (isNodeReady(node)) {
    if (!hasLasted(`${name} is silent`, traits.nodeGraceMs)) return;
    setNodeReady(cluster, node, false);
    for (const pod of listPodsOn(cluster, node)) setPodReady(cluster, pod, false);
    const metadata = { namespace: "default", name: `${name}.${clock.monoMs()}` };
    kube.put("events", {
      metadata,
      reason: "NodeNotReady",
      involvedObject: { kind: "Node", name },
    } as KubeObject);
  }
  const isOff = node.spec?.taints?.some(({ key }) => key === OUT_OF_SERVICE) === true;
  if (!isOff && !hasLasted(`${name} is tainted`, traits.tolerationMs)) return;
  for (const pod of listPodsOn(cluster, node).filter((each) => !isMirrorPod(each))) {
    if (isOff) kube.drop("pods", pod.metadata.namespace, pod.metadata.name);
    else
      update(cluster, "pods", pod, {
        metadata: { deletionTimestamp: clock.wallNow().toISOString(), ...pod.metadata },
      });
  }
}

export function listSchedulableNodes({ kube, etcd }: Cluster): Node[] {
  return kube
    .all<Node>("nodes")
    .filter(
      (node) =>
        isNodeReady(node) &&
        node.spec?.unschedulable !== true &&
        !etcd.members.has(node.metadata.name),
    );
}

const UNSCHEDULABLE = {
  type: "PodScheduled",
  status: "False",
  reason: "Unschedulable",
  message: "0/5 nodes are available: Insufficient cpu.",
};

function schedulePods(cluster: Cluster): void {
  const load = (node: Node) => listPodsOn(cluster, node).length;
  for (const pod of cluster.kube
    .all<Pod>("pods")
    .filter(({ spec }) => spec?.nodeName === undefined)) {
    const [emptiest] = listSchedulableNodes(cluster).toSorted((a, b) => load(a) - load(b));
    if (emptiest !== undefined && load(emptiest) < cluster.traits.podsPerNode)
      update(cluster, "pods", pod, { spec: { ...pod.spec, nodeName: emptiest.metadata.name } });
    else if (findCondition(pod, "PodScheduled") === undefined)
      update(cluster, "pods", pod, { status: { ...pod.status, conditions: [UNSCHEDULABLE] } });
  }
}

function tendNamespaces({ kube }: Cluster): void {
  const existing = new Set(kube.all("namespaces").map(({ metadata }) => metadata.name));
  const known = new Set(
    kube.all("serviceaccounts").map(({ metadata }) => metadata.namespace ?? ""),
  );
  for (const namespace of existing)
    if (!known.has(namespace))
      kube.put("serviceaccounts", { metadata: { namespace, name: "default" } });
  for (const deleted of [...known].filter((namespace) => !existing.has(namespace)))
    for (const resource of Object.keys(KUBE_RESOURCES) as KubeResource[])
      for (const { metadata } of kube.all(resource)) kube.drop(resource, deleted, metadata.name);
}

function scale(cluster: Cluster, kind: "deployments" | "statefulsets", workload: Workload): void {
  const { kube, plane } = cluster;
  const { namespace = "", name, generation } = workload.metadata;
  const { replicas = 1, selector } = workload.spec ?? {};
  const rollout = rollOut(cluster, workload, selectPods(cluster, namespace, selector));
  const pods = selectPods(cluster, namespace, selector);
  const create = (podName: string, ownerKind: string, spec: object) => {
    if (!admitPod(cluster, ownerKind, namespace, name)) return;
    const ownerReferences = [
      { apiVersion: "apps/v1", kind: ownerKind, name, uid: name, controller: true },
    ];
    const metadata = {
      namespace,
      name: podName,
      labels: selector?.matchLabels ?? {},
      ...readAnnotations(workload),
      ownerReferences,
    };
    kube.put("pods", {
      metadata,
      spec: { ...workload.spec?.template?.spec, ...spec },
      status: { phase: "Pending" },
    } as Pod);
  };
  const live = pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  for (const { metadata } of live.slice(replicas)) kube.drop("pods", namespace, metadata.name);
  for (let index = 0; index < replicas; index++) {
    const ordinalName = `${name}-${index}`;
    if (kind === "deployments" && index >= live.length)
      create(`${name}-${plane.nextPid++}`, "ReplicaSet", {});
    // A pod that is stuck on a lost node keeps its name, and so is never replaced.
    if (kind === "statefulsets" && !pods.some(({ metadata }) => metadata.name === ordinalName))
      create(ordinalName, "StatefulSet", {
        volumes: [{ name: "data", persistentVolumeClaim: { claimName: ordinalName } }],
      });
  }
  update(cluster, kind, workload, {
    status: {
      ...rollout,
      observedGeneration: generation,
      availableReplicas: pods.filter(isPodHealthy).length,
      updatedReplicas: replicas - live.filter((pod) => isOutdated(pod, workload)).length,
    },
  });
}

function publishEndpoints(cluster: Cluster): void {
  for (const { metadata, spec } of cluster.kube.all<Service>("services")) {
    const { namespace = "", name } = metadata;
    const pods = selectPods(cluster, namespace, { matchLabels: spec?.selector ?? {} }).filter(
      isPodHealthy,
    );
    const slice = cluster.kube
      .all("endpointslices")
      .find((each) => each.metadata.name === `${name}-1`) ?? {
      metadata: { namespace, name: `${name}-1`, labels: { "kubernetes.io/service-name": name } },
    };
    update(cluster, "endpointslices", slice, {
      endpoints: pods.map(({ status }) => ({
        addresses: [status?.podIP],
        conditions: { ready: true },
      })),
    });
  }
}

export function budgetStatus(cluster: Cluster, { metadata, spec }: PodDisruptionBudget) {
  const expectedPods =
    cluster.kube.all<Workload>("deployments").find((each) => each.metadata.name === metadata.name)
      ?.spec?.replicas ?? 0;
  const currentHealthy = selectPods(cluster, metadata.namespace, spec?.selector).filter(
    isPodHealthy,
  ).length;
  const desiredHealthy = expectedPods - Number(spec?.maxUnavailable ?? 0);
  const disruptionsAllowed = Math.max(0, currentHealthy - desiredHealthy);
  return {
    observedGeneration: metadata.generation,
    expectedPods,
    currentHealthy,
    desiredHealthy,
    disruptionsAllowed,
  };
}

function promoteDatabase(cluster: Cluster): void {
  const {
    state: { database },
    traits,
    hasLasted,
  } = cluster;
  const pods = selectPods(cluster, "default", { matchLabels: { app: "db" } }).filter(isPodHealthy);
  const [next] = pods;
  if (next === undefined || pods.some(({ metadata }) => metadata.uid === database.primary)) return;
  if (!hasLasted("no primary", traits.promotionMs)) return;
  const replicatedMs = (database.rows.at(-1)?.atMs ?? 0) - traits.replicationLagMs;
  database.rows = database.rows.filter(({ atMs }) => atMs <= replicatedMs);
  database.primary = next.metadata.uid ?? "";
  update(cluster, "pods", next, {
    metadata: { ...next.metadata, labels: { ...next.metadata.labels, role: "primary" } },
  });
}
