// Readings of the links between etcd's members.
import type { PeerReading, ReadPeers } from "../../src/core/etcd/links.ts";
import type { Pair } from "../../src/core/etcd/partition.ts";

/** Every direction connects, except the `blocked` ones. `over` replaces fields of each reading. */
export function fakePeers(
  blocked: readonly Pair[],
  over: (from: string, to: string) => Partial<PeerReading> = () => ({}),
): ReadPeers {
  return async (peers) =>
    peers.flatMap(({ name: from }) =>
      peers
        .filter(({ name }) => name !== from)
        .map(({ name: to }) => ({
          from,
          to,
          connects: !blocked.some(([one, other]) => one === from && other === to),
          isActive: true,
          ...over(from, to),
        })),
    );
}
