// Judges the model by looking at it, without anything that the product has reported.
import { isDeepStrictEqual } from "node:util";
import type { Node, Workload } from "../../src/core/kube/objects.ts";
import { SAMPLE } from "../../src/core/probe.ts";
import { hashKeySpace } from "../support/fake-cluster.ts";
import { isAlive } from "../support/fake-components.ts";
import type { Cluster } from "./model/cluster.ts";
import { askMember, commit } from "./model/etcd.ts";
import { scanMachines } from "./model/residue.ts";
import { isEtcdRedundant, isKubeRedundant } from "./model/samples.ts";
import { listWriters } from "./model/sites.ts";
import type { World } from "./model/world.ts";

export const DEGRADED = "Kubernetes is degraded";

/** Copies that take space and break nothing. */
const COPIES = /-aside$|^routes-kept$/;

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

export function listLeftovers({ clusters }: World): string[] {
  return clusters.flatMap((cluster) => {
    const { etcd, kube, state } = cluster;
    const keys = [...etcd.members.values()].flatMap(({ data }) => [...(data?.kv.keys() ?? [])]);
    return [
      ...[...scanMachines(cluster)].filter(({ kind }) => COPIES.test(kind)).map(({ what }) => what),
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
 * An application writes a key wherever etcd serves. The result tells whether an acknowledged write
 * is gone.
 */
export function writeAsApplication({ clusters }: World, key: string): () => boolean {
  const serving = clusters.filter(
    (each) => each.etcd.leader !== null && askMember(each, each.etcd.leader, "write") === SAMPLE.ok,
  );
  for (const cluster of serving) commit(cluster, key, "acknowledged");
  return () => serving.some((cluster) => !hasKey(cluster, key));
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
