// Judges the model by looking at it, without anything that the product has reported.
import { isDeepStrictEqual } from "node:util";
import { isKeptTag } from "../../src/core/etcd/kept-data.ts";
import type { Node, Workload } from "../../src/core/kube/objects.ts";
import { SAMPLE } from "../../src/core/probe.ts";
import { hashKeySpace, hasSecondCluster } from "../support/fake-cluster.ts";
import { isAlive } from "../support/fake-components.ts";
import type { Cluster } from "./model/cluster.ts";
import { askMember, commit } from "./model/etcd.ts";
import { scanMachines } from "./model/residue.ts";
import { isEtcdRedundant, isKubeRedundant } from "./model/samples.ts";
import { listWriters } from "./model/sites.ts";
import type { World } from "./model/world.ts";

export const DEGRADED = "Kubernetes is degraded";

/** Copies that take space and break nothing. */
const COPIES = /-aside$|-kept$/;

/** What the cluster's owners have set. */
function readSettings({ kube, etcd, machines }: Cluster) {
  const byName = <T extends Node | Workload>(all: readonly T[], pick: (each: T) => unknown) =>
    Object.fromEntries(all.map((each) => [each.metadata.name, [each.metadata.labels, pick(each)]]));
  return {
    nodes: byName(kube.all<Node>("nodes"), ({ spec }) => [
      spec?.unschedulable === true,
      spec?.taints ?? [],
    ]),
    deployments: byName(kube.all<Workload>("deployments"), ({ spec }) => spec?.replicas),
    webhooks: kube.all("validatingwebhookconfigurations").length,
    roles: kube.all("clusterroles").length,
    links: etcd.links.map(({ cut, delayMs, rateBytes }) => [cut, delayMs, rateBytes]),
    routes: [...machines.all.values()].map(({ routed }) => routed),
    commands: [...etcd.switches],
  };
}

/**
 * Takes the settings of a healthy world. The result lists what is broken in that world, or in a
 * copy of it.
 */
export function watchDamage(healthy: World): (world: World) => string[] {
  const before = healthy.clusters.map(readSettings);
  const inspect = function* (cluster: Cluster, index: number) {
    for (const { kind, what } of scanMachines(cluster)) if (!COPIES.test(kind)) yield what;
    if (!isEtcdRedundant(cluster)) yield "not every member takes writes";
    if (cluster.hasKubernetes && !isKubeRedundant(cluster)) yield DEGRADED;
    const hashes = [...cluster.etcd.members.values()].map(({ data }) => data && hashKeySpace(data));
    if (new Set(hashes).size > 1) yield "the members' data differs";
    if (!hasKey(cluster, "/app/a")) yield "the application's data is missing";
    const now = readSettings(cluster);
    for (const part of Object.keys(now) as (keyof typeof now)[])
      if (!isDeepStrictEqual(now[part], before[index]?.[part])) yield `${part} have changed`;
  };
  return (world) => {
    const writers = listWriters(world);
    const isServed = writers.join() === world.sites.customersAt;
    return [
      ...world.clusters.flatMap((cluster, index) => [...inspect(cluster, index)]),
      ...(isServed
        ? []
        : [`customers are at ${world.sites.customersAt}, and the writers are [${writers.join()}]`]),
    ];
  };
}

/** `mayKeep` leaves out the data and keys that a restore keeps unless its run passes. */
export function listLeftovers({ clusters }: World, mayKeep = false): string[] {
  return clusters.flatMap((cluster) => {
    const { etcd, kube, state } = cluster;
    const keys = [...etcd.members.values()].flatMap(({ data }) => [...(data?.kv.keys() ?? [])]);
    return [
      ...[...scanMachines(cluster)]
        .filter(({ kind, harmless }) => COPIES.test(kind) && !(mayKeep && harmless === true))
        .map(({ what }) => what),
      ...[...state.timers.keys()].map((id) => `timer ${id}`),
      ...[...etcd.files.keys()].map((file) => `file ${file}`),
      ...keys.filter((key) => key.startsWith("/firedrill/")).slice(0, 1),
      ...kube
        .all("namespaces")
        .map(({ metadata }) => metadata.name)
        .filter((name) => name.startsWith("firedrill-")),
    ];
  });
}

function hasKey({ etcd }: Cluster, key: string): boolean {
  return [...etcd.members.values()].some(({ data }) => data?.kv.has(key) === true);
}

/**
 * An application writes a new key wherever etcd serves: now, and after every later change to the
 * world. The result lists what has gone wrong for it.
 */
export function writeThroughout(world: World, prefix: string): () => string[] {
  const acknowledged: [Cluster, string][] = [];
  let wasSplit = false;
  const write = () => {
    for (const cluster of world.clusters) {
      const { leader } = cluster.etcd;
      wasSplit ||= hasSecondCluster(cluster.etcd);
      if (leader === null || askMember(cluster, leader, "write") !== SAMPLE.ok) continue;
      const key = `${prefix}/${acknowledged.length}`;
      commit(cluster, key, "acknowledged");
      acknowledged.push([cluster, key]);
    }
  };
  const { onChange } = world;
  world.onChange = (what) => {
    onChange(what);
    write();
  };
  write();
  return () => [
    ...(acknowledged.some(([cluster, key]) => !hasKey(cluster, key)) ? [LOST] : []),
    ...(wasSplit ? ["two etcd clusters served at once"] : []),
  ];
}

export const LOST = "an acknowledged write was lost";

/** Whether every member has the data from before a restore, out of any undo's reach. */
export function keepsOldData({ clusters }: World): boolean {
  return clusters.every(({ etcd }) =>
    [...etcd.members.values()].every(({ asides }) => [...asides.keys()].some(isKeptTag)),
  );
}

/** Collects the members and API servers that serve now, and stop serving after any later change. */
export function watchOutages(world: World): ReadonlySet<string> {
  const listServing = () =>
    world.clusters.flatMap(({ name, etcd, kube }) =>
      [
        ...[...etcd.members.values()].filter(isAlive).map((member) => member.name),
        ...kube.servers.filter((server) => !kube.down.has(server)),
      ].map((process) => `${process} of ${name}`),
    );
  const served = listServing();
  const outages = new Set<string>();
  world.onChange = () => {
    const serving = listServing();
    for (const name of served) if (!serving.includes(name)) outages.add(name);
  };
  return outages;
}
