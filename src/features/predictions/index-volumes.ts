// Works out how a pod's volume claims limit its move to another node, for predictions.
import type { Claim, Objects, SourcePod, Volume } from "./cluster.ts";

export interface Volumes {
  /** Undefined if the claim or its volume was not read. */
  readonly find: (
    pod: SourcePod,
    claim: string,
  ) => { readonly claim: Claim; readonly volume: Volume } | undefined;
  /** One of its volumes is attached to its node, and can't be attached to a second one. */
  readonly isAttached: (pod: SourcePod) => boolean;
  /** Another pod uses that volume too, so both must end up on one node. */
  readonly sharesAttached: (pod: SourcePod) => boolean;
}

export function indexVolumes({
  persistentvolumeclaims,
  persistentvolumes,
  nodes,
  pods,
}: Objects): Volumes {
  const volumes = new Map(persistentvolumes.map((volume) => [volume.name, volume]));
  const claims = new Map(
    persistentvolumeclaims.map((claim) => [`${claim.namespace}/${claim.name}`, claim]),
  );
  const attached = new Set(nodes.flatMap((node) => node.attached));
  const users = Map.groupBy(
    pods.flatMap(({ namespace, claims: own }) =>
      [...new Set(own)].map((name) => `${namespace}/${name}`),
    ),
    (key) => key,
  );
  const find: Volumes["find"] = ({ namespace }, name) => {
    const claim = claims.get(`${namespace}/${name}`);
    const volume = claim && volumes.get(claim.volume);
    return claim && volume && { claim, volume };
  };
  const listAttached = (pod: SourcePod): readonly string[] =>
    pod.claims.filter((name) => {
      const volume = find(pod, name)?.volume;
      return (
        volume?.isShared === false &&
        (volume.attachedAs === null || attached.has(volume.attachedAs))
      );
    });
  return {
    find,
    isAttached: (pod) => listAttached(pod).length > 0,
    sharesAttached: (pod) =>
      listAttached(pod).some((name) => (users.get(`${pod.namespace}/${name}`)?.length ?? 0) > 1),
  };
}
