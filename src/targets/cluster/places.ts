// Who is where: machines and members by name, and the addresses of their servers.

import { isIPv6 } from "node:net";
import { errorOf } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import type { NodeMachine } from "../access/node-access.ts";
import type { EtcdSetting, FoundEtcd, Layout } from "../layouts/layout.ts";
import type { ClusterContext, ClusterMember, MachineOf, Places } from "./context.ts";

// The registered ports, which distributions keep.
export const ETCD_CLIENT_PORT = 2379;
export const ETCD_PEER_PORT = 2380;
export const API_PORT = 6443;

/** The machine of a node by name. Throws USAGE when there is none. */
export function machineOfContext(context: Pick<ClusterContext, "machines" | "type" | "name">): MachineOf {
  return (node) => {
    const machine = context.machines.find(({ name }) => name === node);
    if (machine !== undefined) return machine;
    throw errorOf(
      "USAGE",
      say`target "${`${context.type}:${context.name}`}" has no node "${node}"`,
      say`nodes are ${context.machines.map(({ name }) => name).join(", ")}`,
    );
  };
}

/** The member of a name. Throws USAGE when there is none whose machine we get to. */
export function memberOfContext({
  layout,
  members,
  machines,
}: Pick<ClusterContext, "layout" | "members" | "machines">): Places["memberOf"] {
  return (name) => {
    const member = members.find((each) => each.name === name);
    if (member !== undefined) return member;
    // On a node whose etcd could not be found it is where the distribution puts it, or what a drill left of it is.
    const node = machines.find((each) => each.name === name && each.isNode);
    if (node !== undefined) return memberAt(node, layout);
    const names = members.map((each) => each.name).join(", ");
    throw errorOf(
      "USAGE",
      say`no machine that Firedrill gets to runs an etcd member "${name}"`,
      members.length === 0 ? say`name the hosts of etcd in the profile` : say`members are ${names}`,
    );
  };
}

/** https on a port of a node. */
function nodeUrl({ address }: Pick<NodeMachine, "address">, port: number): string {
  return `https://${isIPv6(address) ? `[${address}]` : address}:${port}`;
}

/** The API server of a control plane node, reached directly. */
export function apiUrl(machine: Pick<NodeMachine, "address">): string {
  return nodeUrl(machine, API_PORT);
}

/** The stacked member of a control plane node, as the distribution sets it up: named by its node. */
export function memberAt(machine: NodeMachine, layout: Layout): ClusterMember {
  return {
    name: machine.name,
    machine,
    ...layout.etcd.usual,
    clientUrl: nodeUrl(machine, ETCD_CLIENT_PORT),
    peerUrl: nodeUrl(machine, ETCD_PEER_PORT),
  };
}

/** Pure: the member that it is. What it does not say is as etcd and the distribution have it. */
export function memberFrom(machine: NodeMachine, { service, settings }: FoundEtcd, layout: Layout): ClusterMember {
  const usual = memberAt(machine, layout);
  const name = settings.get("name");
  const url = (setting: EtcdSetting): string | undefined =>
    settings
      .get(setting)
      ?.split(",")
      .find((each) => /^https?:\/\/(?!localhost|127\.|0\.0\.0\.0|\[::1?\])/.test(each));
  return {
    name: name === undefined || name === "default" ? machine.name : name,
    machine,
    service,
    dataDir: settings.get("data-dir")?.replace(/\/+$/, "") ?? usual.dataDir,
    clientUrl: url("advertise-client-urls") ?? usual.clientUrl,
    peerUrl: url("initial-advertise-peer-urls") ?? usual.peerUrl,
  };
}
