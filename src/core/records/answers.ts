// Who answered a look. A member or API server that runs and is silent may be broken, or only slower than one look waits; a later look tells.
import { isComponentUp, type KubeComponentView, type KubeView, type LeaseView } from "../kube/client.ts";
import type { ClusterView } from "../target/view.ts";

const LEASED: readonly LeaseView["role"][] = ["controller-manager", "scheduler"];

/** Names of those who run and did not answer. Nobody who is known to be down, frozen or without its etcd is among them. */
export interface Silent {
  readonly members: readonly string[];
  readonly servers: readonly string[];
  readonly machines: readonly string[];
}

export function silentIn({ members, kube, machines = [] }: ClusterView): Silent {
  const runs = (process: { readonly running: boolean; readonly paused: boolean }): boolean => process.running && !process.paused;
  const hasEtcd = ({ etcd }: KubeComponentView): boolean =>
    etcd.length === 0 || members.some(({ name, answers }) => answers && etcd.includes(name));
  return {
    members: members.filter((member) => runs(member) && !member.answers).map(({ name }) => name),
    servers: (kube?.components ?? []).filter((each) => each.ready === false && runs(each) && hasEtcd(each)).map(({ name }) => name),
    machines: machines.filter(({ power }) => power === "silent").map(({ name }) => name),
  };
}

/** Whether everybody answered who could, and told who leads. */
export function allAnswer(view: ClusterView): boolean {
  const { members, servers, machines } = silentIn(view);
  if (members.length + servers.length + machines.length > 0 || (view.members.length > 0 && view.leader === null)) return false;
  const up = (view.kube?.components ?? []).filter(isComponentUp);
  return view.kube === null || !up.some(({ role }) => role === "apiserver") || leasesRead(view.kube, up);
}

/** Whether the leader lease of each of these components' roles was read: without one it is not known who holds it, or whether anybody does. */
export function leasesRead({ leases }: KubeView, components: readonly Pick<KubeComponentView, "role">[]): boolean {
  return LEASED.every((role) => leases.some((lease) => lease.role === role) || components.every((component) => component.role !== role));
}
