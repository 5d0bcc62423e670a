// Finds the processes that didn't respond to a check. A running member or API server may be broken
// or just slow; a later check will show which.
import {
  isComponentUp,
  type KubeComponentView,
  type KubeView,
  type LeaseView,
} from "../kube/client.ts";
import type { ClusterView } from "../target/view.ts";

const LEASED: readonly LeaseView["role"][] = ["controller-manager", "scheduler"];

/**
 * Names of those that are running but didn't respond. Excludes any known to be down, frozen or
 * without etcd.
 */
export interface Unresponsive {
  readonly members: readonly string[];
  readonly servers: readonly string[];
  readonly machines: readonly string[];
}

export function findUnresponsive({ members, kube, machines = [] }: ClusterView): Unresponsive {
  const runs = (process: { readonly running: boolean; readonly paused: boolean }): boolean =>
    process.running && !process.paused;
  const hasEtcd = ({ etcd }: KubeComponentView): boolean =>
    etcd.length === 0 || members.some(({ name, answers }) => answers && etcd.includes(name));
  return {
    members: members.filter((member) => runs(member) && !member.answers).map(({ name }) => name),
    servers: (kube?.components ?? [])
      .filter((each) => each.ready === false && runs(each) && hasEtcd(each))
      .map(({ name }) => name),
    machines: machines.filter(({ power }) => power === "silent").map(({ name }) => name),
  };
}

/** Whether everything that could respond did, and the leaders are known. */
export function hasAllResponses(view: ClusterView): boolean {
  const { members, servers, machines } = findUnresponsive(view);
  if (
    members.length + servers.length + machines.length > 0 ||
    (view.members.length > 0 && view.leader === null)
  )
    return false;
  const up = (view.kube?.components ?? []).filter(isComponentUp);
  return (
    view.kube === null ||
    !up.some(({ role }) => role === "apiserver") ||
    hasReadLeases(view.kube, up)
  );
}

/**
 * Whether the leader lease was read for each of these components' roles. Otherwise it is unknown
 * whether it has a holder.
 */
export function hasReadLeases(
  { leases }: KubeView,
  components: readonly Pick<KubeComponentView, "role">[],
): boolean {
  return LEASED.every(
    (role) =>
      leases.some((lease) => lease.role === role) ||
      components.every((component) => component.role !== role),
  );
}
