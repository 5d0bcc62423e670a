// Finds the pods from before an upgrade or rollback that still serve, and may use a database.

import { withoutKind } from "../../../../core/application/selection.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import { podWorkloadName } from "../../../../core/kube/pod-owner.ts";
import { isPodReady } from "../../../../core/kube/pod-status.ts";
import type { SqlStore } from "../stores/sql-stores.ts";

/** The workload of each ready pod, by the pod's uid. */
export type ServingPods = ReadonlyMap<string, string>;

/** As in an EndpointSlice, a ready pod serves even while it terminates. */
export async function listServingPods(
  kube: Pick<KubeClient, "list">,
  signal: AbortSignal,
): Promise<ServingPods> {
  const { items } = await kube.list<Pod>("pods", {}, signal);
  return new Map(
    items
      .filter((pod) => isPodReady(pod) && pod.metadata.ownerReferences?.[0]?.kind !== "Job")
      .map((pod) => [pod.metadata.uid ?? pod.metadata.name, podWorkloadName(pod)]),
  );
}

/**
 * Keeps the workloads whose settings name the store, and no other database in it. If none does, as
 * when the address is in an image, it keeps those that the release replaced.
 */
export function pickClients(
  workloads: readonly string[],
  { uses, workloads: own }: Pick<SqlStore, "uses" | "workloads">,
  database: string,
  replaced: readonly string[],
): readonly string[] {
  const clients = [...uses].filter(([, names]) => names.length > 0);
  // "/0" stands for a login that names no database.
  const fits = (names: readonly string[]): boolean =>
    names.includes(`/${database}`) || names.every((name) => name === "host" || name === "/0");
  const wanted =
    clients.length === 0 ? replaced : clients.flatMap(([name, names]) => (fits(names) ? name : []));
  const [isWanted, isOwn] = [wanted, own].map((names) => new Set(names.map(withoutKind)));
  return workloads.filter((name) => isWanted?.has(name) === true && isOwn?.has(name) !== true);
}
