// Who holds a leader lease. The holder's identity is `<host name>_<uuid>` (cmd/kube-controller-manager/app/controllermanager.go), and kubeadm's
// controller managers and schedulers live on their node's network, so the host name is the node's.
import type { LeaseView } from "../../../core/kube.ts";
import type { NodeMachine } from "../../access/node-access.ts";
import { componentName } from "../own-paths.ts";

/** Name of the component that an identity belongs to; null when it is no control plane node's. */
export function holderOf(role: LeaseView["role"], identity: string, machines: readonly NodeMachine[]): string | null {
  const end = identity.lastIndexOf("_");
  const host = (end < 0 ? identity : identity.slice(0, end)).toLowerCase();
  const nodes = machines.filter(({ controlPlane }) => controlPlane);
  // A node may be named by the short or by the full form of its host's name; an exact match goes first.
  const node =
    nodes.find(({ name }) => name === host) ?? nodes.find(({ name }) => host.startsWith(`${name}.`) || name.startsWith(`${host}.`));
  return node === undefined || host === "" ? null : componentName(role, node.name);
}
