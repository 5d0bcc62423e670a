// What the control plane says of itself just now: which API servers are ready, and who holds the leader leases. Done several times a second
// while a drill runs: one small question to each server and two leases, no lists.

import type { KubeClient, LeaseView } from "../../core/kube/client.ts";
import { FIND_LEASES, findLeaderLeases, USUAL_LEASES } from "../../core/kube/leader-leases.ts";
import type { Lease } from "../../core/kube/objects.ts";
import type { Permission } from "../../core/kube/permission.ts";
import { say } from "../../text/say.ts";

/** An API server that takes longer is not ready. */
export const READY_DEADLINE_MS = 800;

/** What a look takes. */
export const STANDING_PERMISSIONS: readonly Permission[] = [
  { verbs: ["get"], on: "/readyz", purpose: say`see whether API servers are ready` },
  ...FIND_LEASES,
  ...USUAL_LEASES.map(
    ({ namespace, name, role }): Permission => ({
      verbs: ["get"],
      on: "leases",
      namespace,
      name,
      purpose: say`see which ${role} leads`,
    }),
  ),
];

/** A leader-election lease, named as client-go's log does, and the role it is about. */
export interface LeaderLease {
  readonly key: string;
  readonly role: LeaseView["role"];
}

/** Whom to ask, and how to tell a lease's holder. */
export interface StatusOptions {
  readonly kube: KubeClient;
  /** API servers by name. Those that are not `up` are not asked: they are not ready. */
  readonly servers: readonly { readonly name: string; readonly up: boolean | Promise<boolean> }[];
  /** Called before a lease is read; what it gives tells the component that holds it from the identity in it, null when that cannot be told. */
  readonly holders: (lease: LeaderLease) => (identity: string) => string | null;
}

/** What came of asking. */
export interface Standing {
  /** By name of the API server. */
  readonly ready: ReadonlyMap<string, boolean>;
  /** Empty when no API server is ready. */
  readonly leases: readonly LeaseView[];
}

/** Asks every server at once; one that is silent makes it no longer than the deadline. Throws nothing but the signal's reason. */
export async function askStanding({ kube, servers, holders }: StatusOptions, signal: AbortSignal): Promise<Standing> {
  const asked = servers.map(async ({ name, up }) => ({ name, ready: (await up) && (await isReady(kube, name, signal)) }));
  // The leases are read through whichever is ready first: a silent server must not make the look longer than its deadline.
  const first = Promise.any(asked.map(async (each) => ((await each).ready ? (await each).name : Promise.reject(new Error("not ready")))));
  const [answers, leases] = await Promise.all([
    Promise.all(asked),
    first.then(
      (server) => readLeases(kube, server, holders, signal),
      () => [],
    ),
  ]);
  return { ready: new Map(answers.map(({ name, ready }) => [name, ready])), leases };
}

async function isReady(kube: KubeClient, server: string, signal: AbortSignal): Promise<boolean> {
  try {
    const { status } = await kube.raw("/readyz", { server, deadlineMs: READY_DEADLINE_MS }, signal);
    return status === 200;
  } catch {
    // It does not answer: that is what the view will say.
    signal.throwIfAborted();
    return false;
  }
}

async function readLeases(
  kube: KubeClient,
  server: string,
  holders: StatusOptions["holders"],
  signal: AbortSignal,
): Promise<readonly LeaseView[]> {
  const query = { server, deadlineMs: READY_DEADLINE_MS };
  const places = await findLeaderLeases(kube, query, signal).catch(() => []);
  const found = await Promise.all(
    places.map(async ({ namespace, name, role }): Promise<LeaseView | null> => {
      const holderOf = holders({ key: `${namespace}/${name}`, role });
      const lease = await kube.get<Lease>("leases", name, { ...query, namespace }, signal).catch(() => null);
      return lease === null ? null : leaseView({ name, role }, lease, holderOf);
    }),
  );
  return found.filter((lease) => lease !== null);
}

function leaseView(
  { name, role }: Pick<LeaseView, "name" | "role">,
  lease: Lease,
  holderOf: (identity: string) => string | null,
): LeaseView {
  const { holderIdentity = "", leaseTransitions = 0, renewTime = null, leaseDurationSeconds = 0 } = lease.spec ?? {};
  return {
    name,
    role,
    holderIdentity,
    // A lease that was given back names nobody.
    holder: holderIdentity === "" ? null : holderOf(holderIdentity),
    transitions: leaseTransitions,
    renewTime,
    durationMs: leaseDurationSeconds * 1000,
  };
}
