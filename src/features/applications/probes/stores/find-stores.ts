// Finds an application's stores (its databases, caches and brokers), and how to log in to each.
// Firedrill then writes numbered test rows to them, to count the writes that a drill loses.

import { findRole } from "../../../../core/application/roles.ts";
import { matchesEntry } from "../../../../core/application/selection.ts";
import { findStoreServer, type StoreServer } from "../../../../core/application/store-server.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { Pod, Service } from "../../../../core/kube/objects.ts";
import { isSystemNamespace } from "../../../../core/kube/workload-status.ts";
import { say } from "../../../../text/say.ts";
import type { FoundStore } from "../../core/found-store.ts";
import { resolveConfig } from "./container-config.ts";
import { findAccess } from "./find-access.ts";
import { groupMembers } from "./group-members.ts";
import { readDeployed, readDetails } from "./read-deployed.ts";
import { requireStoreSettings, type StoreChoice } from "./store-choice.ts";
import { findSettings, type StoreSettings, splitList } from "./store-settings.ts";

/**
 * Lists the stores, each with its access or the reason that it has none. It skips those that the
 * team declared caches or left out. If it skips them all, it reads no Secrets.
 */
export async function findStores(
  kube: Pick<KubeClient, "list">,
  choice: StoreChoice,
  signal: AbortSignal,
): Promise<readonly FoundStore[]> {
  const settings = requireStoreSettings(choice.stores);
  const isLeftOut = (name: string): boolean => findRole(choice, name) === "left-out";
  const isSkipped = (name: string): boolean =>
    isLeftOut(name) || splitList(choice.caches).some((entry) => matchesEntry(entry, name));

  const deployed = await readDeployed(kube, signal);
  // A workload in a system namespace counts only if the team named it. An "onlooker" is unnamed.
  const workloads = deployed.workloads.filter(
    ({ name }) => !isSystemNamespace(name.split("/")[0]) || findRole(choice, name) !== "onlooker",
  );
  const servers = workloads.flatMap((workload) => {
    const [pod] = workload.pods;
    const server =
      pod && findServer(pod, deployed.services, findSettings(settings, [workload.name]));
    return pod && server ? { ...workload, ...server, pod } : [];
  });
  if (servers.every(({ name }) => isSkipped(name))) return [];

  const namespaces = workloads.flatMap(({ pods }) => pods[0]?.metadata.namespace ?? []);
  const cluster = { ...deployed, workloads, ...(await readDetails(kube, namespaces, signal)) };
  const members = servers.map(({ pod, ...server }) => ({
    ...server,
    config: resolveConfig(pod, server.container, cluster),
  }));
  return groupMembers(members, cluster.services).flatMap((store): FoundStore | [] => {
    const [primary, ...replicas] = store.members;
    if (isSkipped(primary.name)) return [];
    const names = [primary.name, ...replicas.map(({ name }) => name)] as const;
    const skipped = names.find(isSkipped);
    if (skipped === undefined)
      return {
        workloads: names,
        ...findAccess(store, findSettings(settings, names) ?? {}, cluster),
      };
    return {
      workloads: [primary.name],
      unchecked: say`its rows would reach the replica ${skipped}, which you excluded`,
      advice: say`remove ${skipped} from the parameter "${isLeftOut(skipped) ? "workloads" : "caches"}"`,
      isExempt: true,
    };
  });
}

/** Finds the container that runs a store's server. The team's `settings` override the detection. */
function findServer(
  pod: Pod,
  services: readonly Service[],
  settings: StoreSettings | undefined,
): StoreServer | undefined {
  const found = findStoreServer(pod, services);
  if (settings === undefined) return found;
  const container = found?.container ?? pod.spec?.containers?.[0] ?? {};
  if (settings.engine !== undefined) return { engine: settings.engine, container, isGuess: false };
  return found ?? { engine: "other", container, isGuess: true };
}
