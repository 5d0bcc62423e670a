// Determines the two sides of a partition, and which etcd members lose quorum.

import { createError } from "../../core/errors.ts";
import type { Pair } from "../../core/etcd/partition.ts";
import { HIDDEN_CONTROL_PLANE } from "../../core/kube/node-pods.ts";
import {
  type ClusterView,
  hostsLeader,
  type MachineView,
  type MemberView,
  membersOn,
} from "../../core/target/view.ts";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { isLocalHost, urlHost, urlPort } from "../../util/net/address.ts";
import { componentsWithRole } from "../shared/component-view.ts";
import type { CutDirection } from "../shared/links.ts";
import { canEnter } from "../shared/nodes.ts";
import { isUp } from "../shared/pick.ts";
import { sample } from "../shared/sample.ts";

const ETCD_PEER_PORT = 2380;
const API_PORT = 6443;
const HTTPS_PORT = 443;
const KUBELET_PORT = 10_250;
/**
 * Reachability is tested from shells on the nodes. This many pairs are enough for proof and take
 * only seconds.
 */
const MAX_PAIRS = 6;

export type Sides = { readonly isolated: readonly string[]; readonly peers: readonly string[] };

/** A TCP port of one node, tried from another. */
export type NetworkPath = { readonly from: string; readonly to: string; readonly port: number };

/**
 * Picks the nodes on both sides, and throws if either is empty. `one-worker` comes from `preferred`
 * if possible.
 */
export function pickSides(
  view: ClusterView,
  isolate: string,
  from: string,
  random: () => number,
  preferred?: ReadonlySet<string>,
): Sides {
  const machines = (view.machines ?? []).filter(({ power }) => power === "running");
  const first = pickIsolated(view, machines, isolate, random);
  const holding = machines.filter(
    (each) => preferred?.has(each.name) === true && isWorker(each) && each.closed !== true,
  );
  // Keep the seeded first pick if possible, so that pods moving between nodes don't change the
  // plan.
  const keepsFirst =
    isolate !== "one-worker" ||
    holding.length === 0 ||
    holding.some(({ name }) => first.includes(name));
  const isolated = keepsFirst ? first : sample(holding, 1, random).map(({ name }) => name);
  const others = machines.filter(({ name }) => !isolated.includes(name));
  const controlPlanes = others.filter(({ controlPlane }) => controlPlane);
  const words: Readonly<Record<string, () => readonly MachineView[]>> = {
    all: () => others,
    "control-planes": () => controlPlanes,
    "one-control-plane": () => sample(controlPlanes, 1, random),
  };
  const peers = words[from]?.() ?? others.filter(({ name }) => name === from);
  const hidden =
    view.hiddenApi !== undefined && (from === "all" || from === "control-planes")
      ? [HIDDEN_CONTROL_PLANE]
      : [];
  if (hidden.length + peers.length > 0)
    return { isolated, peers: [...hidden, ...peers.map(({ name }) => name)] };
  throw createError(
    "NOTHING_PICKED",
    say`"${from}" matches no machine other than ${isolated.join(", ")}`,
    adviseOnPeers(others, view),
  );
}

function adviseOnPeers(others: readonly MachineView[], { hiddenApi }: ClusterView): Message {
  if (others.some(({ controlPlane }) => controlPlane))
    return say`use "control-planes", "one-control-plane", "all", or the name of another running node`;
  return others.length > 0 || hiddenApi !== undefined
    ? say`set "from" to "all"`
    : say`isolate fewer machines, so that another one is left`;
}

function isWorker({ controlPlane, isNode }: MachineView): boolean {
  return !controlPlane && isNode !== false;
}

function pickIsolated(
  view: ClusterView,
  machines: readonly MachineView[],
  isolate: string,
  random: () => number,
): readonly string[] {
  const workers = machines.filter(isWorker);
  const controlPlanes = machines.filter(({ controlPlane }) => controlPlane);
  const words: Readonly<Record<string, readonly MachineView[]>> = {
    "etcd-leader": machines.filter(({ name }) => hostsLeader(view, name)),
    "one-control-plane": sample(controlPlanes, 1, random),
    "one-worker": sample(
      workers.filter(({ closed }) => closed !== true),
      1,
      random,
    ),
    workers,
  };
  const picked = words[isolate] ?? machines.filter(({ name }) => name === isolate);
  if (picked.length > 0) return picked.map(({ name }) => name);
  const names =
    abbreviateList(
      machines.map(({ name }) => name),
      5,
    ) || say`none is running`;
  throw createError(
    "NOTHING_PICKED",
    say`"${isolate}" matches no running machine`,
    say`use "etcd-leader", "one-control-plane", "one-worker", "workers", or a node: ${names}`,
  );
}

export const PORT_NAMES = ["apiserver", "kubelet", "etcd-peer"] as const;

/**
 * Port numbers as this cluster uses them. `front` is the URL of the API's load balancer, which may
 * listen on another port than its servers.
 */
export function resolvePorts(
  view: ClusterView,
  front: string | undefined,
  ports: readonly (number | (typeof PORT_NAMES)[number])[],
): readonly number[] {
  if (ports.every((port) => typeof port === "number")) return ports;
  // A front on localhost is a tunnel, whose port no node uses.
  const fronts =
    front === undefined || isLocalHost(urlHost(front)) ? [] : [urlPort(front) ?? HTTPS_PORT];
  const orDefault = (found: readonly number[], usual: number): readonly number[] =>
    found.length > 0 ? found : [usual];
  const servers = componentsWithRole(view, "apiserver").flatMap(
    ({ url }) => urlPort(url ?? "") ?? [],
  );
  // Every name must resolve to a port, because a cut without ports drops everything.
  const named = {
    apiserver: [...orDefault(servers, view.hiddenApi?.port ?? API_PORT), ...fronts],
    kubelet: [KUBELET_PORT],
    "etcd-peer": orDefault(view.members.map(peerPort), ETCD_PEER_PORT),
  };
  return [...new Set(ports.flatMap((port) => (typeof port === "number" ? port : named[port])))];
}

/** Pairs of etcd members that can no longer reach each other. Empty if peer traffic is not cut. */
export function separatedMembers(
  view: ClusterView,
  { isolated, peers }: Sides,
  ports: readonly number[],
): readonly Pair[] {
  const on = (machines: readonly string[]): readonly MemberView[] =>
    machines.flatMap((machine) => membersOn(view, machine));
  const isCut = (member: MemberView): boolean =>
    ports.length === 0 || ports.includes(peerPort(member));
  return on(isolated).flatMap((one) =>
    on(peers).flatMap((other) =>
      isCut(one) || isCut(other) ? [[one.name, other.name] as const] : [],
    ),
  );
}

function peerPort({ peerUrl }: MemberView): number {
  return urlPort(peerUrl) ?? ETCD_PEER_PORT;
}

/** Whether connections opened along this path are cut. */
export function isCutPath(
  { from }: NetworkPath,
  isolated: readonly string[],
  direction: CutDirection,
): boolean {
  return direction === "both" || isolated.includes(from) === (direction === "outgoing");
}

/**
 * Whether a member no longer receives from another. etcd sends over connections that the receiver
 * opened.
 */
export function isDeaf(
  parted: readonly Pair[],
  direction: CutDirection,
  name: string,
  other: string,
): boolean {
  return parted.some(
    ([isolated, peer]) =>
      (direction !== "incoming" && isolated === name && peer === other) ||
      (direction !== "outgoing" && peer === name && isolated === other),
  );
}

/**
 * Test paths between the two sides, in both directions for each pair, on ports that such nodes
 * listen on.
 */
export function pathsBetween(
  view: ClusterView,
  { isolated, peers }: Sides,
  ports: readonly number[],
): readonly NetworkPath[] {
  const rows = peers
    .filter((peer) => canEnter(view, peer))
    .flatMap((peer) => isolated.map((node) => [node, peer] as const));
  const between = rows.slice(0, Math.max(MAX_PAIRS, isolated.length)).flatMap(([a, b]) => [
    { from: a, to: b, port: openPort(view, a, b, ports) },
    { from: b, to: a, port: openPort(view, b, a, ports) },
  ]);
  const port = view.hiddenApi?.port;
  if (
    port === undefined ||
    !peers.includes(HIDDEN_CONTROL_PLANE) ||
    (ports.length > 0 && !ports.includes(port))
  )
    return between;
  // Connections can't be tested from a hidden control plane.
  return [...isolated.map((from) => ({ from, to: HIDDEN_CONTROL_PLANE, port })), ...between];
}

function openPort(view: ClusterView, from: string, to: string, ports: readonly number[]): number {
  const machine = view.machines?.find(({ name }) => name === to);
  const members = membersOn(view, to).filter(isUp);
  const server = view.kube?.components.find(({ name }) => name === `apiserver-${to}`);
  const usual = [
    ...(membersOn(view, from).some(isUp) ? members.map(peerPort) : []),
    ...(machine?.controlPlane === true ? [urlPort(server?.url ?? "") ?? API_PORT] : []),
    ...(machine?.isNode === false
      ? members.flatMap(({ clientUrl }) => urlPort(clientUrl) ?? [])
      : [KUBELET_PORT]),
  ];
  return (
    usual.find((port) => ports.length === 0 || ports.includes(port)) ?? ports[0] ?? KUBELET_PORT
  );
}
