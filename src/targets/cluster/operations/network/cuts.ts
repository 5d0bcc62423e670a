// Cuts and slows node networks with packet filter rules on the nodes. The rules are stateless, so
// established connections are cut too.

import { HIDDEN_CONTROL_PLANE } from "../../../../core/kube/node-pods.ts";
import type { Service } from "../../../../core/kube/objects.ts";
import type { OpOf } from "../../../../core/operations/index.ts";
import type { LinkState } from "../../../../core/operations/network.ts";
import { patientKube } from "../../../../core/patient-kube.ts";
import type { NodeMachine, OwnConnection } from "../../../../nodes/access/node-access.ts";
import { ruleComment } from "../../../../nodes/layouts/own-paths.ts";
import { say } from "../../../../text/say.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { deadline } from "../../../../util/clock.ts";
import type { Json } from "../../../../util/json.ts";
import type { ClusterContext, MachineLookup } from "../../context.ts";
import { apiPort, type PeerEnd, peerEnd } from "../../places.ts";
import { linkComment, linkRules, ownConnectionRules, peerRules } from "./cut-rules.ts";
import { clearDelays, isSlow, requireHolding, roundTrips, slowLinks } from "./delays.ts";
import { entranceRules } from "./entrances.ts";
import { frontAddresses, networksBehind } from "./node-routes.ts";
import { listNodePods, type NodePods, peerPodNetworks } from "./peer-pods.ts";
import { addRules, type FilterRule, removeRules } from "./rules.ts";

type Cut = OpOf<"network.cut">["cuts"][number];

const PEERS_MS = 5_000;
/** Every packet on the node passes each rule, and every scan lists them. */
const MAX_POD_RULES = 4_000;

/** Cuts nodes in parallel, so that an unreachable one doesn't delay the others. */
export async function cutNetwork(
  op: OpOf<"network.cut">,
  context: ClusterContext,
  signal: AbortSignal,
): Promise<Json> {
  const { machineOf } = context;
  const cuts = op.cuts.map((cut) => ({
    ...cut,
    machine: machineOf(cut.node),
    peers: cut.peers.filter((peer) => peer !== HIDDEN_CONTROL_PLANE).map(machineOf),
    fromApi: cut.peers.includes(HIDDEN_CONTROL_PLANE),
  }));
  const services =
    op.closesEntrances === true && context.kube
      ? await orUnknown(
          patientKube(context.kube).list<Service>("services", { cached: true }, signal),
        )
      : null;
  const listed = context.kube ? await listNodePods(patientKube(context.kube), signal) : [];
  return runOnEach(cuts, async ({ machine, peers, ports, fromApi }) => {
    const addresses = (
      await Promise.all([
        addressesToCut(machine, peers, ports, context, signal),
        fromApi ? hiddenApiAddresses(machine, context, signal) : [],
      ])
    ).flat();
    const comment = ruleComment(op.tag);
    const spared = await sparedRules(machine, peers, ports, signal);
    const servers = fromApi ? (context.workers?.api.addresses ?? []) : [];
    const isPeer = ({ node, nodeAddresses }: NodePods): boolean =>
      node !== machine.name &&
      (peers.some(({ name }) => name === node) ||
        nodeAddresses.some((address) => servers.includes(address)));
    const podRules = peerRules(peerPodNetworks(listed ?? [], isPeer, addresses), ports, op.opened);
    // Not an error: tunnelled pods are cut with their nodes, and the drill's proof shows whether it
    // matters.
    const overLimit = podRules.length > MAX_POD_RULES ? "tooMany" : null;
    const podsUncut = listed === null ? "unlisted" : overLimit;
    const rules = [
      ...spared,
      ...peerRules(addresses, ports, op.opened),
      ...(podsUncut === null ? podRules : []),
      ...(op.closesEntrances === true
        ? await closeEntrances(machine, listed ?? [], services?.items ?? [], signal)
        : []),
    ];
    const [state] = await addRules(machine, [{ comment, rules }], signal);
    return {
      node: machine.name,
      addresses,
      ports,
      rules: state?.rules ?? 0,
      ...(podsUncut !== null && { podsUncut }),
    };
  });
}

async function closeEntrances(
  machine: NodeMachine,
  listed: readonly NodePods[],
  services: readonly Service[],
  signal: AbortSignal,
): Promise<readonly FilterRule[]> {
  const { nodeAddresses = [], hostPorts = [] } =
    listed.find(({ node }) => node === machine.name) ?? {};
  return entranceRules({
    addresses: [machine.address, ...nodeAddresses],
    hostPorts,
    services,
    spared: [
      ...(await machine.access.ownConnections(signal)),
      ...(machine.controlPlane ? [{ port: apiPort(machine) }] : []),
    ],
  });
}

export async function healNetwork(
  op: OpOf<"network.heal">,
  machineOf: MachineLookup,
  signal: AbortSignal,
): Promise<Json> {
  return runOnEach(op.nodes.map(machineOf), async (machine) => {
    const [state] = await removeRules(machine, [ruleComment(op.tag)], signal);
    return { node: machine.name, rules: state?.rules ?? 0, packets: state?.packets ?? 0 };
  });
}

export async function setLinks(
  links: readonly LinkState[],
  memberEnd: (member: string) => PeerEnd,
  signal: AbortSignal,
): Promise<Json> {
  const nodes = [...Map.groupBy(links, ({ to }) => to)].map(([to, into]) => ({
    end: memberEnd(to),
    into,
  }));
  for (const { end, into } of nodes)
    if (into.some(isSlow)) await requireHolding(end.machine, signal);
  return runOnEach(nodes, async ({ end, into }) => {
    const { machine } = end;
    const cut = into.filter((link) => link.cut).map(({ from }) => from);
    const slow = into.filter(isSlow).map((link) => ({ ...link, ...memberEnd(link.from) }));
    const clear = into.filter((link) => !link.cut && !isSlow(link)).map(({ from }) => from);
    const wanted = cut.map((from) => ({
      comment: linkComment(from),
      rules: linkRules(memberEnd(from).address, end.port),
    }));
    if (wanted.length > 0) await addRules(machine, wanted, signal);
    const slowed = await slowLinks(end, slow, signal);
    // Done last, so that a link switching between cut and slow is never open in between.
    const uncut = [...clear, ...slow.map(({ from }) => from)];
    let packets = 0;
    try {
      const opened =
        uncut.length === 0 ? [] : await removeRules(machine, uncut.map(linkComment), signal);
      packets = opened.reduce((sum, each) => sum + each.packets, 0);
    } finally {
      await clearDelays(machine, [...clear, ...cut], signal);
    }
    const evidence = { node: machine.name, cutFrom: cut, clearFrom: clear, packets };
    return slow.length === 0
      ? evidence
      : { ...evidence, slowFrom: slowed, roundTripMs: await roundTrips(end, slow, signal) };
  });
}

/**
 * Addresses to cut a node off from: its peers, their pods and, if every other control plane node is
 * a peer, the API load balancer, which would otherwise still reach them.
 */
async function addressesToCut(
  machine: NodeMachine,
  peers: readonly NodeMachine[],
  ports: Cut["ports"],
  context: ClusterContext,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const own = peers.filter(({ name }) => name !== machine.name).map(({ address }) => address);
  const networks = await networksBehind(machine, own, signal);
  const others = context.machines.filter(
    ({ controlPlane, name }) => controlPlane && name !== machine.name,
  );
  const api = ports.length === 0 || others.some((other) => ports.includes(apiPort(other)));
  const all =
    others.length > 0 && others.every(({ name }) => peers.some((peer) => peer.name === name));
  const known = new Set(context.machines.map(({ address }) => address));
  const front =
    api && all
      ? (await frontAddresses(machine, context.layout, signal)).filter(
          (address) => !known.has(address),
        )
      : [];
  const etcd = context.members
    .filter((member) => own.includes(member.machine.address))
    .map((member) => peerEnd(member).address);
  return [...new Set([...own, ...etcd, ...networks, ...front])];
}

/** The API servers, the pods behind them, and whatever the kubelet dials in their place. */
async function hiddenApiAddresses(
  machine: NodeMachine,
  { workers, layout }: ClusterContext,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const servers = workers?.api.addresses ?? [];
  const [networks, front] = await Promise.all([
    networksBehind(machine, servers, signal),
    frontAddresses(machine, layout, signal),
  ]);
  return [...new Set([...servers, ...networks, ...front])];
}

/**
 * Rules that keep Firedrill's connections open, to this node and through it as a jump host, since
 * cutting them could not be undone. An unresponsive peer gets none.
 */
async function sparedRules(
  machine: NodeMachine,
  peers: readonly NodeMachine[],
  ports: Cut["ports"],
  signal: AbortSignal,
): Promise<ReturnType<typeof ownConnectionRules>> {
  using limit = deadline(say`finding Firedrill's connections on the other nodes`, PEERS_MS, signal);
  const [here, ...there] = await Promise.all([
    machine.access.ownConnections(signal),
    ...peers.map(({ access }) => orUnknown(access.ownConnections(limit.signal))),
  ]);
  signal.throwIfAborted();
  const own = new Set([machine.address, ...here.map(({ server }) => server)]);
  const touched = ({ port, lastPort }: OwnConnection): boolean =>
    lastPort !== undefined || ports.length === 0 || ports.includes(port);
  return ownConnectionRules(
    here.filter(touched),
    there.flatMap((known) => known ?? []).filter((each) => own.has(each.client) && touched(each)),
  );
}

/** Runs on all items in parallel, waits for all, then throws the first failure, if any. */
async function runOnEach<T>(items: readonly T[], act: (item: T) => Promise<Json>): Promise<Json> {
  const done = await Promise.allSettled(items.map((item) => act(item)));
  const failed = done.find((each) => each.status === "rejected");
  if (failed !== undefined) throw failed.reason;
  return { nodes: done.map((each) => (each.status === "fulfilled" ? each.value : null)) };
}
