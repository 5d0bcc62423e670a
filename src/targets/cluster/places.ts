// Looks up machines and members by name, and their servers' addresses.

import { isIP, isIPv6 } from "node:net";
import { createError } from "../../core/errors.ts";
import { findMember } from "../../core/target/view.ts";
import type { NodeMachine } from "../../nodes/access/node-access.ts";
import type { EtcdSetting, FoundEtcd, Layout } from "../../nodes/layouts/layout.ts";
import { say } from "../../text/say.ts";
import { isLocalHost, urlHost, urlPort } from "../../util/net/address.ts";
import type {
  ClusterContext,
  ClusterMember,
  FoundMember,
  MachineLookup,
  Places,
} from "./context.ts";

// Defaults, unless a machine reports other ports.
export const ETCD_CLIENT_PORT = 2379;
export const ETCD_PEER_PORT = 2380;
export const API_PORT = 6443;

/** The machine of a node by name. Throws USAGE when there is none. */
export function machineLookup(
  context: Pick<ClusterContext, "machines" | "type" | "name">,
): MachineLookup {
  return (node) => {
    const machine = context.machines.find(({ name }) => name === node);
    if (machine !== undefined) return machine;
    throw createError(
      "USAGE",
      say`target "${`${context.type}:${context.name}`}" has no node "${node}"`,
      say`nodes are ${context.machines.map(({ name }) => name).join(", ")}`,
    );
  };
}

/** Looks up a member by name. Throws USAGE if no reachable machine runs it. */
export function memberLookup({
  layout,
  members,
  machines,
}: Pick<ClusterContext, "layout" | "members" | "machines">): Places["memberOf"] {
  return (name) => {
    const member = findMember({ members }, name);
    if (member !== undefined) return member;
    // If a node's etcd wasn't found, it or a drill's leftovers are at the distribution's default
    // location.
    const node = machines.find((each) => each.name === name && each.isNode);
    if (node !== undefined) return defaultMember(node, layout);
    const names = members.map((each) => each.name).join(", ");
    throw createError(
      "USAGE",
      say`etcd member "${name}" was not found on any reachable machine`,
      members.length === 0
        ? say`list etcd's machines under etcd.hosts in the profile`
        : say`members are ${names}`,
    );
  };
}

/** https on a port of a node. */
function nodeUrl({ address }: Pick<NodeMachine, "address">, port: number): string {
  return `https://${isIPv6(address) ? `[${address}]` : address}:${port}`;
}

export function apiPort({ settings }: Pick<NodeMachine, "settings">): number {
  return settings?.apiPort ?? API_PORT;
}

/** The API server of a control plane node, reached directly. */
export function apiUrl(machine: Pick<NodeMachine, "address" | "settings">): string {
  return nodeUrl(machine, apiPort(machine));
}

/** A member's peer endpoint, which may be on a different network from its node. */
export interface PeerEnd {
  readonly machine: NodeMachine;
  readonly address: string;
  readonly port: number;
}

export function peerEnd({ machine, peerUrl }: ClusterMember): PeerEnd {
  return parseEndpoint(machine, peerUrl, ETCD_PEER_PORT);
}

export function clientEnd({ machine, clientUrl }: ClusterMember): PeerEnd {
  return parseEndpoint(machine, clientUrl, ETCD_CLIENT_PORT);
}

function parseEndpoint(machine: NodeMachine, url: string, usualPort: number): PeerEnd {
  const host = urlHost(url);
  return {
    machine,
    address: isIP(host) === 0 ? machine.address : host,
    port: urlPort(url) ?? usualPort,
  };
}

/** A control plane node's default stacked member, named after the node. */
export function defaultMember(machine: NodeMachine, layout: Layout): ClusterMember {
  return {
    name: machine.name,
    machine,
    ...layout.etcd.usual,
    clientUrl: nodeUrl(machine, ETCD_CLIENT_PORT),
    peerUrl: nodeUrl(machine, ETCD_PEER_PORT),
  };
}

/**
 * Builds a member from a detected etcd, with etcd's and the distribution's defaults for missing
 * settings.
 */
export function buildMember(
  machine: NodeMachine,
  { service, settings, isEphemeral }: FoundEtcd,
  layout: Layout,
): FoundMember {
  const usual = defaultMember(machine, layout);
  const name = settings.get("name");
  const url = (setting: EtcdSetting): string | undefined => {
    const urls = (settings.get(setting) ?? "")
      .split(",")
      .filter((each) => /^https?:\/\//.test(each));
    const [first = ""] = urls;
    const port = urlPort(first);
    // A loopback URL still provides the scheme and port.
    const outside =
      port === undefined
        ? undefined
        : nodeUrl(machine, port).replace("https", first.slice(0, first.indexOf(":")));
    return urls.find((each) => !isLocalHost(urlHost(each))) ?? outside;
  };
  return {
    name: name === undefined || name === "default" ? machine.name : name,
    machine,
    service,
    dataDir: settings.get("data-dir")?.replace(/\/+$/, "") ?? usual.dataDir,
    isEphemeral,
    clientUrl: url("advertise-client-urls") ?? usual.clientUrl,
    peerUrl: url("initial-advertise-peer-urls") ?? usual.peerUrl,
    tlsFiles: {
      ca: settings.get("trusted-ca-file"),
      cert: settings.get("cert-file"),
      key: settings.get("key-file"),
    },
  };
}
