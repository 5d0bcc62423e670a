// Lists the dependency's users for the plan. Names workloads and variables, never their values.
import type { ReadContext } from "../../core/drill.ts";
import { isNodeReady } from "../../core/kube/node-status.ts";
import { type Node, objectName, type Pod } from "../../core/kube/objects.ts";
import { podOwnerName } from "../../core/kube/pod-owner.ts";
import { isFiredrillObject } from "../../core/kube/run-namespace.ts";
import type { NetworkInUse } from "../../core/kube/traffic.ts";
import { abbreviateList } from "../../text/lists.ts";
import { messageText } from "../../text/say.ts";
import { networkMatcher } from "../../util/net/ip.ts";
import { LIST_WITHIN_MS, requireKube } from "../shared/kube/kube.ts";
import { requireMachines } from "../shared/nodes.ts";
import type { VictimSelection } from "./victims.ts";

interface Dependency {
  readonly names: readonly string[];
  readonly addresses: readonly string[];
  readonly ports: readonly number[];
}

interface Container {
  readonly image?: string;
  readonly imagePullPolicy?: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly env?: readonly { readonly name: string; readonly value?: string }[];
}
type FullPod = Pod & {
  readonly spec?: {
    readonly containers?: readonly Container[];
    readonly initContainers?: readonly Container[];
  };
};

/** Maximum number of unaffected nodes whose sockets are read. */
const OTHER_NODES = 20;
const MAX_USERS = 30;

/** One line per workload or node that uses the dependency, affected ones first. */
export async function describeUsers(
  context: ReadContext,
  dependency: Dependency,
  picked: VictimSelection,
): Promise<readonly string[]> {
  const query = { cached: true, deadlineMs: LIST_WITHIN_MS };
  const { items: pods } = await requireKube(context).list<FullPod>("pods", query, context.signal);
  const { items: nodes } = await requireKube(context).list<Node>("nodes", query, context.signal);
  const networks = await withOtherNodes(context, picked.networks, nodes);
  const covers = networkMatcher(dependency.addresses);
  const isPort = (port: number): boolean =>
    dependency.ports.length === 0 || dependency.ports.includes(port);
  const connected = [...networks].flatMap(([node, found]) =>
    found
      .filter(({ peers }) => peers.some(({ address, port }) => isPort(port) && covers(address)))
      .map(({ pod }) => ({ node, pod })),
  );
  const connectedPods = new Set(connected.map(({ pod }) => pod));
  const lost = new Set(
    picked.victims.flatMap((each) =>
      each.pods.length === 0 ? [each.node] : each.pods.map(({ name }) => name),
    ),
  );
  // Ignore "any host" networks, which would match every address in a spec.
  const isNamed = networkMatcher(dependency.addresses.filter((each) => !each.endsWith("/0")));
  const isDependency = (host: string): boolean => dependency.names.includes(host) || isNamed(host);
  const running = pods.filter((pod) => !isFiredrillObject(pod) && pod.status?.phase === "Running");
  const workloads = [...Map.groupBy(running, podOwnerName)].flatMap(([owner, own]) => {
    const containers = own.flatMap(({ spec }): readonly Container[] => [
      ...(spec?.initContainers ?? []),
      ...(spec?.containers ?? []),
    ]);
    const signs = new Set([
      ...(own.some((pod) => connectedPods.has(objectName(pod))) ? ["connected"] : []),
      ...containers.flatMap((container) => [
        ...findMentions(container, isDependency),
        ...findImagePulls(container, isDependency, nodes),
      ]),
    ]);
    const hit = own.filter(
      (pod) => lost.has(objectName(pod)) || lost.has(pod.spec?.nodeName ?? ""),
    ).length;
    const share = hit === 0 || hit === own.length ? "" : `, ${hit} of ${own.length} pods`;
    return signs.size === 0
      ? []
      : [{ loses: hit > 0, who: `${owner}${share} (${[...signs].join("; ")})` }];
  });
  const hosts = connected
    .filter(({ pod }) => pod === null)
    .map(({ node }) => ({ loses: lost.has(node), who: `node ${node} (connected)` }));
  const users = [...workloads, ...hosts].toSorted((a, b) => Number(b.loses) - Number(a.loses));
  return [
    `addresses: ${dependency.addresses.join(", ")}`,
    ...users
      .slice(0, MAX_USERS)
      .map(({ loses, who }) => `${loses ? "loses it" : "also uses it, and keeps it"}: ${who}`),
    ...(users.length > MAX_USERS ? [`and ${users.length - MAX_USERS} more`] : []),
    ...(users.length === 0 ? ["no workload was seen using it"] : []),
    ...(picked.skipped.length === 0
      ? []
      : [
          `not cut off (hostNetwork, no running container, or on another node): ${messageText(abbreviateList(picked.skipped))}`,
        ]),
    `searched: pod specs, and sockets on ${networks.size} of ${nodes.length} nodes; not Secrets or ConfigMaps`,
  ];
}

/** Unaffected nodes that can't be read are skipped; the plan reports how many were read. */
async function withOtherNodes(
  context: ReadContext,
  known: VictimSelection["networks"],
  nodes: readonly Node[],
): Promise<VictimSelection["networks"]> {
  // When nodes are accessed through pods, reading an unaffected node would start a privileged pod
  // on it.
  if (requireMachines(context).enter !== undefined) return known;
  const others = nodes
    .filter(isNodeReady)
    .map(objectName)
    .filter((node) => !known.has(node))
    .slice(0, OTHER_NODES);
  const read = async (node: string): Promise<[string, readonly NetworkInUse[]]> => [
    node,
    await requireMachines(context).traffic.networks(node, context.signal),
  ];
  const answers = await Promise.allSettled(others.map(read));
  context.signal.throwIfAborted();
  return new Map([
    ...known,
    ...answers.flatMap((each) => (each.status === "fulfilled" ? [each.value] : [])),
  ]);
}

function findMentions(
  { env = [], command = [], args = [] }: Container,
  isDependency: (host: string) => boolean,
): readonly string[] {
  const mentionsDependency = (text: string): boolean =>
    text
      .toLowerCase()
      .split(/[^\w.-]+/)
      .some(isDependency);
  return [
    ...env
      .filter(({ value = "" }) => mentionsDependency(value))
      .map(({ name }) => `named in $${name}`),
    ...([...command, ...args].some(mentionsDependency) ? ["named in its command"] : []),
  ];
}

function findImagePulls(
  { image, imagePullPolicy }: Container,
  isDependency: (host: string) => boolean,
  nodes: readonly Node[],
): readonly string[] {
  if (image === undefined || imagePullPolicy === "Never") return [];
  const registry = /^([^/]*[.:][^/]*)\//.exec(image)?.[1]?.replace(/:\d+$/, "") ?? "docker.io";
  if (!isDependency(registry === "docker.io" ? "registry-1.docker.io" : registry)) return [];
  if (imagePullPolicy === "Always") return [`pulls ${image} at every start`];
  const listed = image.replace(/:[\w.-]+@/, "@");
  const having = nodes.filter(({ status }) =>
    status?.images?.some(({ names }) => names?.some((name) => `/${name}`.endsWith(`/${listed}`))),
  );
  return [`pulls ${image}, which ${having.length} of ${nodes.length} nodes list as cached`];
}
