// The machines of a kind cluster, with the addresses that the cluster knows them by.

import { docker } from "../../nodes/access/docker/command.ts";
import { dockerNode } from "../../nodes/access/docker/node.ts";
import type { NodeMachine } from "../../nodes/access/node-access.ts";
import { planAddressRepair, refuseMoved, restoreAddresses } from "./address-repair.ts";
import { requireBalancer } from "./balancer.ts";
import type { KindContainer } from "./cluster.ts";
import { type KnownAddress, readAddresses, writeAddresses } from "./record.ts";

/** A node's current or last known address. */
interface NodeAddress {
  readonly name: string;
  readonly controlPlane: boolean;
  readonly address: string | null;
}

/**
 * The cluster's nodes, including known ones whose container was deleted. With `repair`, control
 * planes that docker gave new addresses are restarted with their old ones and reported. Without it
 * they are an error, because etcd members know each other by address.
 */
export async function kindMachines(
  request: {
    readonly home: string;
    readonly name: string;
    readonly containers: readonly KindContainer[];
    readonly repair: ((repaired: string) => void) | null;
  },
  signal: AbortSignal,
): Promise<readonly NodeMachine[]> {
  const { home, name, repair } = request;
  const containers = request.containers.filter(({ role }) => role !== "load-balancer");
  const known = matchKnownAddresses(readAddresses(home, name), containers);
  const addresses = new Map([...known.values()].map((entry) => [entry.name, entry.address]));
  const plan = planAddressRepair(request.containers, addresses);
  if (plan.moved.length > 0) {
    if (repair === null) {
      // Don't advise a repair that can't bring the API back.
      await requireBalancer(name, request.containers, signal);
      refuseMoved(name, plan, addresses);
    }
    await restoreAddresses(plan, addresses, signal);
    for (const moved of plan.moved)
      repair(`node ${moved.name} has its address ${addresses.get(moved.name) ?? ""} again`);
    await requireBalancer(name, request.containers, signal);
  }
  const places: NodeAddress[] = [];
  for (const container of containers) {
    const before = known.get(container.name)?.address;
    // A worker or a sole control plane tolerates a new address, because the node fixes its own
    // files on start.
    const address =
      plan.moved.includes(container) || container.address === "" ? before : container.address;
    places.push({
      name: container.name,
      controlPlane: container.role === "control-plane",
      address: address ?? (await lastAddress(container.name, signal)),
    });
  }
  for (const { name: gone, controlPlane, address } of known.values()) {
    if (!containers.some((container) => container.name === gone))
      places.push({ name: gone, controlPlane, address });
  }
  saveAddresses(home, name, containers, places);
  return places
    .toSorted(
      (a, b) => Number(b.controlPlane) - Number(a.controlPlane) || (a.name < b.name ? -1 : 1),
    )
    .map((place) => ({
      name: place.name,
      isNode: true,
      controlPlane: place.controlPlane,
      address: place.address ?? "",
      access: dockerNode({ node: place.name, address: place.address }),
    }));
}

/** The entries for this exact cluster. A new one with the same name has different containers. */
function matchKnownAddresses(
  entries: readonly KnownAddress[],
  containers: readonly KindContainer[],
): ReadonlyMap<string, KnownAddress> {
  const isSame = entries.some((entry) => containers.some(({ id }) => id === entry.container));
  const valid = entries.filter((entry) => {
    const there = containers.find(({ name }) => name === entry.name);
    return isSame && (there === undefined || there.id === entry.container);
  });
  return new Map(valid.map((entry) => [entry.name, entry]));
}

function saveAddresses(
  home: string,
  name: string,
  containers: readonly KindContainer[],
  places: readonly NodeAddress[],
): void {
  const before = readAddresses(home, name);
  const nodes = places.flatMap(({ name: node, controlPlane, address }): readonly KnownAddress[] => {
    const id =
      containers.find((container) => container.name === node)?.id ??
      before.find((entry) => entry.name === node)?.container;
    return id === undefined || address === null
      ? []
      : [{ name: node, container: id, controlPlane, address }];
  });
  if (JSON.stringify(nodes) !== JSON.stringify(before)) writeAddresses(home, name, nodes);
}

/** A stopped node's address, as saved by kind's entrypoint at its last start; null if unknown. */
async function lastAddress(node: string, signal: AbortSignal): Promise<string | null> {
  const { stdout, exitCode } = await docker(["cp", `${node}:/kind/old-ipv4`, "-"], {}, signal);
  return exitCode === 0 ? (/\d+\.\d+\.\d+\.\d+/.exec(stdout)?.[0] ?? null) : null;
}
