// Finds the pods of a node's peers through the API. If a gateway routes pods, as in a cloud
// network, the node has no routes for them.

import { FiredrillError } from "../../../../core/errors.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { isMirrorPod } from "../../../../core/kube/node-bound-pods.ts";
import type { Node, Pod } from "../../../../core/kube/objects.ts";
import { hasPodFinished } from "../../../../core/kube/pod-status.ts";
import { isAddress, isNetwork, networkMatcher } from "../../../../util/net/ip.ts";

type AddressedNode = Node & {
  readonly spec?: { readonly podCIDRs?: readonly string[] };
  readonly status?: { readonly addresses?: readonly { readonly address: string }[] };
};
type AddressedPod = Pod & {
  readonly status?: { readonly podIPs?: readonly { readonly ip: string }[] };
};

export interface NodePods {
  readonly node: string;
  readonly nodeAddresses: readonly string[];
  /** The node's pod CIDRs. Many network plugins ignore them. */
  readonly ranges: readonly string[];
  readonly podAddresses: readonly string[];
  readonly hostPorts?: readonly number[];
}

const LIST_MS = 10_000;

/**
 * Lists the addresses of each node's pods. Null when the API doesn't answer or refuses: nodes can
 * be cut without it.
 */
export async function listNodePods(
  kube: KubeClient,
  signal: AbortSignal,
): Promise<readonly NodePods[] | null> {
  const query = { cached: true, deadlineMs: LIST_MS };
  try {
    const [nodes, pods] = await Promise.all([
      kube.list<AddressedNode>("nodes", query, signal),
      kube.list<AddressedPod>("pods", query, signal),
    ]);
    const byNode = Map.groupBy(pods.items, ({ spec }) => spec?.nodeName ?? "");
    return nodes.items.map(({ metadata, spec, status }) => ({
      node: metadata.name,
      nodeAddresses: (status?.addresses ?? []).map(({ address }) => address).filter(isAddress),
      ranges: (spec?.podCIDRs ?? []).filter(isNetwork),
      podAddresses: (byNode.get(metadata.name) ?? []).filter(holdsAddress).flatMap(podAddresses),
      hostPorts: (byNode.get(metadata.name) ?? []).flatMap(hostPorts),
    }));
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof FiredrillError) return null;
    throw error;
  }
}

/**
 * Networks and addresses of the peers' pods that aren't in `covered`. Ranges also cover later pods,
 * but are used only if every pod is within its node's range; otherwise a range could hold any
 * node's pods.
 */
export function peerPodNetworks(
  all: readonly NodePods[],
  isPeer: (node: NodePods) => boolean,
  covered: readonly string[],
): readonly string[] {
  const peers = all.filter(isPeer);
  const kept = all.flatMap((each) =>
    isPeer(each) ? [] : [...each.nodeAddresses, ...each.podAddresses],
  );
  const usesRanges =
    all.some((each) => each.podAddresses.length > 0) &&
    all.every((each) => each.podAddresses.every(networkMatcher(each.ranges)));
  const ranges = (usesRanges ? peers.flatMap((each) => each.ranges) : []).filter(
    (range) => !covered.includes(range) && !kept.some(networkMatcher([range])),
  );
  const isCovered = networkMatcher([...covered.filter(isNetwork), ...ranges]);
  const isKept = new Set(kept);
  const single = peers
    .flatMap((each) => each.podAddresses)
    .filter((address) => !isCovered(address) && !isKept.has(address));
  return [...new Set([...ranges, ...single])];
}

/** A finished pod still shows its address, which may have been reassigned. */
function holdsAddress(pod: Pod): boolean {
  return pod.spec?.hostNetwork !== true && !hasPodFinished(pod);
}

function podAddresses({ status }: AddressedPod): readonly string[] {
  return (status?.podIPs?.map(({ ip }) => ip) ?? [status?.podIP ?? ""]).filter(isAddress);
}

/** Static pods are the control plane, which the runner goes on measuring. */
function hostPorts(pod: Pod): readonly number[] {
  if (isMirrorPod(pod)) return [];
  return (pod.spec?.containers ?? []).flatMap(({ ports = [] }) =>
    ports.flatMap(({ hostPort }) => hostPort ?? []),
  );
}
