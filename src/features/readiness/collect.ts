// Takes the single read-only snapshot of a cluster that all rules share.

import { getPath, getString } from "../../core/kube/api-signs.ts";
import type { Conventions } from "../../core/kube/distributions.ts";
import type { Lease } from "../../core/kube/objects.ts";
import type { Circumstances } from "../../core/target/precautions.ts";
import type { Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { messageText, type Text } from "../../text/say.ts";
import type { Read } from "../predictions/read/missing.ts";
import { attempt, missing, readList, readOne } from "../predictions/read/read-list.ts";
import { backupsInCluster } from "./collect-backups.ts";
import { detectConventions, detectDatastore, isEtcdExternal } from "./collect-distribution.ts";
import {
  collectCertificates,
  collectEtcd,
  collectEtcdLinks,
  collectKubeletServers,
  collectKubelets,
  collectPlanes,
  sampleNodes,
} from "./collect-machines.ts";
import { collectMemory } from "./collect-memory.ts";
import { startSampling } from "./collect-metrics.ts";
import {
  keepAggregated,
  keepNode,
  keepObject,
  keepPod,
  keepWebhooks,
  keepWorkload,
} from "./keep.ts";
import { collectPlaneProcesses } from "./planes/collect.ts";
import { collectRoutes } from "./planes/collect-clients.ts";
import type { BackupSummary, ClusterSnapshot, KitCheck, RestoreResult } from "./seen.ts";

/** Data that only the caller has, from files on this machine. */
export interface OutsideCluster {
  /** Backups in a folder that the user named. */
  readonly backups: readonly BackupSummary[];
  readonly restores: readonly RestoreResult[];
  readonly kitChecks?: readonly KitCheck[];
}

export interface CollectOptions {
  readonly target: Target;
  /** The cluster's current state. */
  readonly view: ClusterView;
  readonly outside: OutsideCluster;
  /** Time between the two metric scrapes; 0 disables them. */
  readonly sampleMs: number;
}

export async function collect(
  { target, view, outside, sampleMs }: CollectOptions,
  signal: AbortSignal,
): Promise<ClusterSnapshot> {
  const { kube } = target;
  const list = <T>(
    path: string,
    keep: (object: Readonly<Record<string, unknown>>) => T,
  ): Promise<Read<readonly T[]>> => readList(kube, path, keep, signal);
  const nodes = await list("/api/v1/nodes", keepNode);
  const all = itemsOrEmpty(nodes);
  const asked = sampleNodes(all);
  const sampling = await startSampling(target, asked, sampleMs, signal);
  const conventions = await detectConventions(kube, all, signal);
  const datastore = detectDatastore(conventions, view, all);
  const [objects, pods] = await Promise.all([
    collectObjects(kube, list, conventions, signal),
    list("/api/v1/pods", keepPod),
  ]);
  const [etcd, certificates, kubelets, memory, circumstances, backups] = await Promise.all([
    collectEtcd(target, view, pods, signal),
    collectCertificates(target, view, signal),
    mapRead(nodes, () => collectKubelets(kube, asked, signal)),
    mapRead(nodes, () => collectMemory(kube, all, asked, signal)),
    collectCircumstances(target, signal),
    backupsInCluster(
      kube,
      { datastore, pods: itemsOrEmpty(pods), services: itemsOrEmpty(objects.services) },
      signal,
    ),
  ]);
  const [kubeletServers, etcdLinks] = await Promise.all([
    collectKubeletServers(target, view, signal),
    collectEtcdLinks(target, view, signal),
  ]);
  const shown = { nodes: all, pods: itemsOrEmpty(pods) };
  const planeProcesses = await collectPlaneProcesses(target, view, shown, signal);
  const processes = itemsOrEmpty(planeProcesses);
  const routes = await collectRoutes(target, view, { ...shown, processes }, signal);
  const counts = await sampling.finish(signal);
  // Several k3s servers without etcd share an external database.
  const isExternal = datastore === "other" && conventions.datastore === "etcd-if-labelled";
  return {
    ...objects,
    conventions: { value: conventions },
    datastore: { value: datastore },
    planes: collectPlanes(view, nodes, isExternal || isEtcdExternal(view, all, itemsOrEmpty(pods))),
    planeProcesses,
    routes,
    etcd,
    etcdLinks,
    nodes,
    pods,
    certificates,
    kubelets,
    kubeletServers,
    memory,
    clocks: await mapRead(circumstances, ({ clocks, notAsked }) =>
      clocks.length + notAsked.length === 0
        ? missing(target.precautions === undefined ? "oneMachine" : "noNodes")
        : withGap(clocks, notAsked[0]),
    ),
    healers: await mapRead(circumstances, ({ healers, unread }) =>
      withGap(healers, unread?.healers?.why),
    ),
    backups: orDisposable(
      target,
      outside.backups.length > 0 ? { value: outside.backups } : backups,
    ),
    restores: orDisposable(target, { value: outside.restores }),
    kitChecks: orDisposable(target, { value: outside.kitChecks ?? [] }),
    etcdCounts: view.members.length === 0 ? missing("noEtcdAccess") : counts.etcd,
    apiCounts: counts.apiserver,
    managerCounts: counts["controller-manager"],
    schedulerCounts: counts.scheduler,
    kubeletCounts: await mapRead(nodes, () => counts.kubelet),
  };
}

type Lister = <T>(
  path: string,
  keep: (object: Readonly<Record<string, unknown>>) => T,
) => Promise<Read<readonly T[]>>;
type Objects = Pick<
  ClusterSnapshot,
  "version" | "workloads" | "budgets" | "services" | "webhooks" | "aggregated" | "leases"
>;

async function collectObjects(
  kube: Target["kube"],
  list: Lister,
  conventions: Conventions,
  signal: AbortSignal,
): Promise<Objects> {
  const admission = "/apis/admissionregistration.k8s.io/v1";
  const [version, deployments, sets, budgets, services, validating, mutating, aggregated, leases] =
    await Promise.all([
      readOne(kube, "/version", signal),
      list("/apis/apps/v1/deployments", keepWorkload("Deployment")),
      list("/apis/apps/v1/statefulsets", keepWorkload("StatefulSet")),
      list("/apis/policy/v1/poddisruptionbudgets", (object) =>
        keepObject("PodDisruptionBudget", object),
      ),
      list("/api/v1/services", (object) => keepObject("Service", object)),
      list(`${admission}/validatingwebhookconfigurations`, keepWebhooks),
      list(`${admission}/mutatingwebhookconfigurations`, keepWebhooks),
      list("/apis/apiregistration.k8s.io/v1/apiservices", keepAggregated),
      collectLeases(list, conventions),
    ]);
  return {
    version: await mapRead(version, (found) =>
      getPath(found, "gitVersion") === undefined
        ? missing("notServed", "/version")
        : { value: getString(found, "gitVersion") },
    ),
    workloads: await concatReads(deployments, sets),
    budgets,
    services,
    webhooks: await mapRead(await concatReads(validating, mutating), (found) => ({
      value: found.flat(),
    })),
    aggregated,
    leases,
  };
}

/** The leader leases, each from the namespace where this distribution keeps it. */
async function collectLeases(
  list: Lister,
  { leases }: Conventions,
): Promise<Read<readonly Lease[]>> {
  const read = async ({
    namespace,
    name,
  }: Conventions["leases"]["scheduler"]): Promise<Read<readonly Lease[]>> =>
    mapRead(
      await list(`/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases`, (object) =>
        keepObject("Lease", object),
      ),
      (all) => ({
        value: all.filter(({ metadata }) => metadata.name === name),
      }),
    );
  return concatReads(await read(leases["controller-manager"]), await read(leases.scheduler));
}

/** Finds automated healers and clock offsets. A target that only this runner operates has none. */
async function collectCircumstances(
  { precautions }: Target,
  signal: AbortSignal,
): Promise<Read<Circumstances>> {
  if (precautions === undefined)
    return { value: { clocks: [], underWay: [], healers: [], notAsked: [] } };
  return attempt(async () => ({ value: await precautions.findings(signal) }), signal);
}

function withGap<T>(value: T, why: Text | undefined): Read<T> {
  return why === undefined
    ? { value }
    : { value, gap: missing("failed", messageText(why)).missing };
}

function itemsOrEmpty<T>(read: Read<readonly T[]>): readonly T[] {
  return "value" in read ? read.value : [];
}

async function mapRead<T, U>(
  read: Read<T>,
  next: (value: T) => Read<U> | Promise<Read<U>>,
): Promise<Read<U>> {
  return "missing" in read ? read : next(read.value);
}

async function concatReads<T>(
  first: Read<readonly T[]>,
  second: Read<readonly T[]>,
): Promise<Read<readonly T[]>> {
  return mapRead(first, (a) => mapRead(second, (b) => ({ value: [...a, ...b] })));
}

/** A disposable cluster needs no backups, but any that exist are checked. */
function orDisposable<T>({ environment }: Target, read: Read<readonly T[]>): Read<readonly T[]> {
  const isEmpty = "missing" in read || read.value.length === 0;
  return environment === "disposable" && isEmpty ? missing("disposable") : read;
}
