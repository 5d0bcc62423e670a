// Where a cluster keeps the leases of its controller manager and scheduler.
import { say } from "../../text/say.ts";
import { type RawKube, readDiscovery } from "./api-signs.ts";
import type { KubeQuery, LeaseView } from "./client.ts";
import { type Conventions, conventionsOf, recognise } from "./distributions.ts";
import type { Permission } from "./permission.ts";

export interface LeasePlace {
  readonly role: LeaseView["role"];
  readonly namespace: string;
  readonly name: string;
  /** A healthy cluster may lack it: a single server of this distribution elects no leader. */
  readonly isOptional: boolean;
}

/** Roles are printed without a cluster, so they name these. */
export const USUAL_LEASES: readonly LeasePlace[] = placesIn(conventionsOf(null));

export const FIND_LEASES: readonly Permission[] = (["/version", "/apis"] as const).map((on) => ({
  verbs: ["get"],
  on,
  purpose: say`see who leads`,
  optional: true,
}));

const known = new WeakMap<RawKube, readonly LeasePlace[]>();

/** Asks once for each client. Throws as any call does when the API does not answer. */
export async function findLeaderLeases(
  kube: RawKube,
  query: Pick<KubeQuery, "server" | "deadlineMs">,
  signal: AbortSignal,
): Promise<readonly LeasePlace[]> {
  const remembered = known.get(kube);
  if (remembered !== undefined) return remembered;
  const signs = await readDiscovery({ raw: (path, usual, within) => kube.raw(path, { ...usual, ...query }, within) }, signal);
  const places = placesIn(conventionsOf(recognise({ ...signs, nodes: [] })));
  // A server that is starting or overloaded answers without telling.
  if (signs.gitVersion !== "" && signs.groups.size > 0) known.set(kube, places);
  return places;
}

function placesIn({ leases, electsAlone }: Conventions): readonly LeasePlace[] {
  return (["controller-manager", "scheduler"] as const).map((role) => ({ role, ...leases[role], isOptional: !electsAlone }));
}
