// The pods of a node's peers, as the API lists them. Where a gateway routes pods, as in a cloud's own network, no route on the node names them.

import { FiredrillError } from "../../../../core/errors.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { Node, Pod } from "../../../../core/kube/objects.ts";
import { groupBy } from "../../../../util/group-by.ts";
import { inNetworks, isAddress, isNetwork } from "../../../../util/ip.ts";

type AddressedNode = Node & {
  readonly spec?: { readonly podCIDRs?: readonly string[] };
  readonly status?: { readonly addresses?: readonly { readonly address: string }[] };
};
type AddressedPod = Pod & { readonly status?: { readonly podIPs?: readonly { readonly ip: string }[] } };

export interface NodePods {
  readonly node: string;
  readonly nodeAddresses: readonly string[];
  /** What Kubernetes has set aside for the node's pods. Many network plugins ignore it. */
  readonly ranges: readonly string[];
  readonly podAddresses: readonly string[];
}

const LIST_MS = 10_000;

/** Null when the API doesn't answer or refuses: nodes can be cut without it. */
export async function listNodePods(kube: KubeClient, signal: AbortSignal): Promise<readonly NodePods[] | null> {
  const query = { cached: true, deadlineMs: LIST_MS };
  try {
    const [nodes, pods] = await Promise.all([
      kube.list<AddressedNode>("nodes", query, signal),
      kube.list<AddressedPod>("pods", query, signal),
    ]);
    const byNode = groupBy(pods.items.filter(holdsAddress), ({ spec }) => spec?.nodeName ?? "");
    return nodes.items.map(({ metadata, spec, status }) => ({
      node: metadata.name,
      nodeAddresses: (status?.addresses ?? []).map(({ address }) => address).filter(isAddress),
      ranges: (spec?.podCIDRs ?? []).filter(isNetwork),
      podAddresses: (byNode.get(metadata.name) ?? []).flatMap(podAddresses),
    }));
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof FiredrillError) return null;
    throw error;
  }
}

/**
 * Networks and addresses of the peers' pods that `covered` leaves out. Ranges also take in pods that start later, but count only where every pod
 * lies in its node's range: otherwise one could hold pods of any node.
 */
export function peerPodNetworks(
  all: readonly NodePods[],
  isPeer: (node: NodePods) => boolean,
  covered: readonly string[],
): readonly string[] {
  const peers = all.filter(isPeer);
  const kept = all.flatMap((each) => (isPeer(each) ? [] : [...each.nodeAddresses, ...each.podAddresses]));
  const usesRanges =
    all.some((each) => each.podAddresses.length > 0) && all.every((each) => each.podAddresses.every(inNetworks(each.ranges)));
  const ranges = (usesRanges ? peers.flatMap((each) => each.ranges) : []).filter(
    (range) => !covered.includes(range) && !kept.some(inNetworks([range])),
  );
  const isCovered = inNetworks([...covered.filter(isNetwork), ...ranges]);
  const isKept = new Set(kept);
  const single = peers.flatMap((each) => each.podAddresses).filter((address) => !isCovered(address) && !isKept.has(address));
  return [...new Set([...ranges, ...single])];
}

/** A pod that has ended still shows its address, which another may have by now. */
function holdsAddress({ spec, status }: Pod): boolean {
  return spec?.hostNetwork !== true && status?.phase !== "Succeeded" && status?.phase !== "Failed";
}

function podAddresses({ status }: AddressedPod): readonly string[] {
  return (status?.podIPs?.map(({ ip }) => ip) ?? [status?.podIP ?? ""]).filter(isAddress);
}
