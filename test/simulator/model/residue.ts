// What a scan of a cluster's machines finds, in the product's terms.

import { isKeptTag } from "../../../src/core/etcd/kept-data.ts";
import type { Op } from "../../../src/core/operations/index.ts";
import type { Residue } from "../../../src/core/target/target.ts";
import { memberResidue } from "../../../src/operations/etcd/member-residue.ts";
import {
  asidesResidue,
  linkResidue,
  undoTimersResidue,
} from "../../../src/operations/etcd/residue.ts";
import { findKubeResidue } from "../../../src/operations/kube/residue/residue.ts";
import { isAlive } from "../../support/fake-components.ts";
import type { Cluster } from "./cluster.ts";
import { viewEtcd } from "./etcd.ts";

export async function scanCluster(
  cluster: Cluster,
  signal: AbortSignal,
): Promise<readonly Residue[]> {
  const { kube, etcd, state } = cluster;
  const hasApi = cluster.hasKubernetes && kube.down.size < kube.servers.length;
  return [
    ...undoTimersResidue(
      [...state.timers.values()].map(({ timer }) => timer),
      [],
    ),
    ...scanMachines(cluster),
    ...linkResidue(etcd.links),
    ...memberResidue(viewEtcd(cluster)),
    ...(hasApi ? await findKubeResidue(kube, [], signal) : []),
  ];
}

export function* scanMachines({ machines, etcd, plane, state }: Cluster): Iterable<Residue> {
  const found = (kind: string, where: string, ...fix: Op[]) => ({
    kind,
    what: `${kind} ${where}: found`,
    fix,
  });
  for (const [node, machine] of machines.all) {
    if (machine.power !== "running") yield found("node-off", node);
    for (const tag of machine.cuts.keys())
      yield found("network-cut", node, { op: "network.heal", tag, nodes: [node] });
    for (const tag of machine.outages.keys())
      yield found("dependency-cut", node, { op: "dependency.restore", node, tag });
    for (const tag of machine.commands.keys())
      yield found("node-command", node, {
        op: "node.runUndo",
        nodes: [node],
        tag,
        timeoutMs: 1000,
      });
    for (const tag of machine.keptRoutes)
      yield found("routes-kept", node, { op: "routes.bringBack", node, tag });
    for (const tag of machine.pkiAsides.keys())
      yield isKeptTag(tag)
        ? { ...found("pki-kept", node), harmless: true }
        : found("pki-aside", node, { op: "pki.bringBack", node, tag });
    for (const tag of machine.upgradeAsides.keys())
      yield { ...found("upgrade-aside", `${node} ${tag}`), tag };
  }
  for (const [node, { tag }] of state.disks)
    yield found("disk", node, { op: "disk.release", node, tag });
  for (const name of state.marks.keys()) yield found("data-damaged", name);
  for (const member of etcd.members.values()) {
    if (!isAlive(member)) yield found("member-down", member.name);
  }
  const asides = [...etcd.members.values()].flatMap(({ name, asides: copies }) =>
    [...copies.keys()].map((tag) => ({ member: name, tag, path: `data.${tag}`, swap: "mv" })),
  );
  yield* asidesResidue(asides, (name) => isAlive(etcd.members.get(name)), []);
  for (const component of plane.components.values())
    if (!isAlive(component)) yield found("component-down", component.name);
}
