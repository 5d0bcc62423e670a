// The answer that each type of probe would get from the model at this moment.

import { DATA_LEDGER_POD } from "../../../src/core/data/data-ledger.ts";
import { isNodeReady } from "../../../src/core/kube/node-status.ts";
import {
  type Node,
  objectName,
  type Service,
  type Workload,
} from "../../../src/core/kube/objects.ts";
import { isPodHealthy } from "../../../src/core/kube/pod-status.ts";
import { isFiredrillObject } from "../../../src/core/kube/run-namespace.ts";
import { capByBefore, findAlreadyDown } from "../../../src/core/kube/state-before.ts";
import { readWorkloadStatus, type WorkloadQuery } from "../../../src/core/kube/workload-status.ts";
import { SAMPLE, type SampleCode } from "../../../src/core/probe.ts";
import type { AlreadyDown } from "../../../src/core/records/down.ts";
import { workloadQuery } from "../../../src/probes/kinds/workload-ready.ts";
import type { PlannedRow } from "../../../src/probes/rows.ts";
import { isAlive } from "../../support/fake-components.ts";
import { isDropped } from "../../support/fake-machines.ts";
import { findRunningPod } from "./api.ts";
import type { Cluster } from "./cluster.ts";
import { hasLeader, LEADER_ROLES, listSchedulableNodes, selectPods } from "./controllers.ts";
import { askMember } from "./etcd.ts";
import { answersWithErrors, waitsOnDeadConnection } from "./habits.ts";
import { isMissing } from "./needs.ts";
import { isCutOff, type SiteName } from "./sites.ts";
import type { World } from "./world.ts";

export interface Asking extends Pick<PlannedRow, "endpoint" | "params"> {
  readonly world: World;
  readonly cluster: Cluster;
  /** The sample's number, by which balancers take turns. */
  readonly n: number;
  readonly alreadyDown?: readonly AlreadyDown[] | undefined;
  readonly onAnswer: (site: SiteName) => void;
}

const okIf = (isOk: boolean, otherwise: SampleCode = SAMPLE.other) =>
  isOk ? SAMPLE.ok : otherwise;

export const SAMPLERS: Readonly<Record<string, (asking: Asking) => SampleCode>> = {
  "etcd-status": ({ cluster, endpoint }) => askMember(cluster, endpoint, "status"),
  "etcd-read": ({ cluster, endpoint }) => askMember(cluster, endpoint, "read"),
  "etcd-write": ({ cluster, endpoint }) => askMember(cluster, endpoint, "write"),
  "etcd-watch": ({ cluster, endpoint }) => askMember(cluster, endpoint, "write"),
  "etcd-redundancy": ({ cluster }) => okIf(isEtcdRedundant(cluster)),
  "api-read": (asking) => askApi(asking, "read"),
  "api-write": (asking) => askApi(asking, "write"),
  "watch-delivery": (asking) => askApi(asking, "write"),
  "controller-reconcile": (asking) =>
    askApi(asking, "write") ||
    okIf(hasLeader(asking.cluster, "controller-manager"), SAMPLE.deadline),
  "pod-schedulable": (asking) => askApi(asking, "write") || okIf(canSchedule(asking.cluster)),
  "workload-ready": ({ cluster, params, alreadyDown }) =>
    cluster.kube.servers.every((name) => cluster.kube.down.has(name))
      ? SAMPLE.deadline
      : okIf(areAvailable(cluster, workloadQuery(params), alreadyDown)),
  "kube-redundancy": ({ cluster, alreadyDown }) => okIf(isKubeRedundant(cluster, alreadyDown)),
  "pod-network": ({ cluster }) =>
    okIf([...cluster.machines.all.values()].every(({ routed }) => routed)),
  service: askService,
  "postgres-ledger": ({ cluster, n }) => {
    const { database } = cluster.state;
    if (findRunningPod(cluster, ({ uid }) => uid === database.primary) === undefined)
      return SAMPLE.refused;
    database.rows.push({ n, atMs: cluster.clock.monoMs() });
    return SAMPLE.ok;
  },
  "volume-ledger": ({ cluster }) => {
    const pod = findRunningPod(cluster, ({ name }) => name === DATA_LEDGER_POD);
    if (pod === undefined) return SAMPLE.deadline;
    const { volumeLines } = cluster.state;
    volumeLines.push(`${volumeLines.length + 1} ${pod.metadata.uid} ${pod.spec?.nodeName}\n`);
    return SAMPLE.ok;
  },
  dns: ({ world, onAnswer }) => {
    onAnswer(world.sites.customersAt);
    return SAMPLE.ok;
  },
  http: ({ world, params, onAnswer }) => {
    const { customersAt, keptAt = customersAt } = world.sites;
    const site = params["connection"] === "kept" ? keptAt : customersAt;
    if (world.sites.leak !== "customers" && isCutOff(world, site)) return SAMPLE.deadline;
    onAnswer(site);
    return okIf(world.sites[site].isWriter, SAMPLE.status503);
  },
};

export function isEtcdRedundant(cluster: Cluster): boolean {
  return [...cluster.etcd.members.keys()].every(
    (member) => askMember(cluster, member, "write") === SAMPLE.ok,
  );
}

export function isKubeRedundant(cluster: Cluster, alreadyDown?: Asking["alreadyDown"]): boolean {
  const { kube } = cluster;
  return (
    kube.down.size + kube.expired.size === 0 &&
    LEADER_ROLES.every((role) => hasLeader(cluster, role)) &&
    kube
      .all<Node>("nodes")
      .every(
        (node) =>
          isNodeReady(node) || findAlreadyDown(alreadyDown, "nodes", node.metadata.name)?.had === 0,
      ) &&
    areAvailable(cluster, { kinds: ["deployments", "statefulsets"] }, alreadyDown)
  );
}

/**
 * A client that keeps its connection settles on a server that works, even if the balancer still
 * offers a broken one.
 */
function listBalanced(
  { kube, plane, state, traits }: Cluster,
  isNewConnection: boolean,
): readonly string[] {
  if (traits.onlyBackend !== null) return [traits.onlyBackend];
  if (!isNewConnection || traits.balancerChecks === "readyz") return state.rotation;
  return kube.servers.filter(
    (name) => state.rotation.includes(name) || plane.components.get(name)?.running === true,
  );
}

function askApi({ cluster, endpoint, params, n }: Asking, request: "read" | "write"): SampleCode {
  const { kube, plane, state, traits } = cluster;
  const isNewConnection = params["connection"] === "new";
  if (isNewConnection && traits.isBalancerTight && state.rotation.length < kube.servers.length)
    return SAMPLE.deadline;
  const balanced = listBalanced(cluster, isNewConnection);
  const name = kube.servers.includes(endpoint) ? endpoint : (balanced[n % balanced.length] ?? "");
  const server = plane.components.get(name);
  if (!isAlive(server)) return server?.paused === true ? SAMPLE.deadline : SAMPLE.refused;
  if (kube.expired.has(name)) return SAMPLE.tls;
  if (params["cached"] === true) return SAMPLE.ok;
  return kube.down.has(name) ? SAMPLE.deadline : askMember(cluster, server?.etcd[0] ?? "", request);
}

function canSchedule(cluster: Cluster): boolean {
  const hasDeadWebhook = cluster.kube.all("validatingwebhookconfigurations").length > 0;
  return (
    !hasDeadWebhook && hasLeader(cluster, "scheduler") && listSchedulableNodes(cluster).length > 0
  );
}

function areAvailable(
  cluster: Cluster,
  { kinds, namespace, name }: WorkloadQuery,
  alreadyDown: Asking["alreadyDown"],
): boolean {
  const workloads = kinds
    .flatMap((kind) => cluster.kube.all<Workload>(kind))
    .filter((each) => !isFiredrillObject(each))
    .filter(
      ({ metadata }) =>
        (namespace ?? metadata.namespace) === metadata.namespace &&
        (name ?? metadata.name) === metadata.name,
    );
  const isAvailable = (workload: Workload) => {
    const was = alreadyDown?.find((each) => each.name === objectName(workload));
    const { available, desired } = capByBefore(readWorkloadStatus("deployments", workload), was);
    return available >= desired;
  };
  return workloads.length > 0 && workloads.every(isAvailable);
}

/** A pod on a lost node gets its share of the requests until Kubernetes notices. */
function askService({ cluster, params, n }: Asking): SampleCode {
  const listReady = (namespace: string, matchLabels: Record<string, string>) =>
    selectPods(cluster, namespace, { matchLabels }).filter(isPodHealthy);
  if (listReady("kube-system", { "k8s-app": "kube-dns" }).length === 0) return SAMPLE.dns;
  if (isMissing(cluster, cluster.traits.requestsNeed)) return SAMPLE.status503;
  const asked = cluster.kube
    .all<Service>("services")
    .find(({ metadata }) => String(params["url"]).includes(`//${metadata.name}.demo`));
  const port = /\.demo\.svc:(\d+)/.exec(String(params["url"]))?.[1];
  if (port !== undefined && asked?.spec?.ports?.some((each) => each.port === Number(port)) !== true)
    return SAMPLE.refused;
  if (n % 2 === 0 && cluster.traits.halfFailing.includes(asked?.metadata.name ?? ""))
    return SAMPLE.status502;
  const pods = listReady("demo", asked?.spec?.selector ?? { app: "web" });
  const pod = pods[n % pods.length];
  if (pod !== undefined && waitsOnDeadConnection(cluster, pod)) return SAMPLE.deadline;
  if (pod !== undefined && answersWithErrors(cluster, pod)) return SAMPLE.status503;
  const machine = cluster.machines.all.get(pod?.spec?.nodeName ?? "");
  if (machine === undefined) return SAMPLE.refused;
  const isCut =
    isDropped(cluster.machines, String(params["node"]), machine.name, 80) ||
    cluster.traits.nodesWithoutForwarding.includes(machine.name);
  return okIf(machine.power === "running" && machine.routed && !isCut, SAMPLE.deadline);
}
