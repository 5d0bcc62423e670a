// Which process on which machine an operation means. A member has been found with its service; components are named `<role>-<node>`.

import type { Op } from "../../core/op.ts";
import { errorOf } from "../../core/recorded.ts";
import { say } from "../../text/say.ts";
import type { NodeMachine } from "../access/node-access.ts";
import { STATIC_PODS, type StaticRole } from "../layouts/kubeadm/paths.ts";
import type { ClusterContext, ClusterMember, MachineOf, Places } from "./context.ts";
import { componentName } from "./own-paths.ts";
import { memberAt } from "./urls.ts";

/** Operations on one process of a node. */
export type ProcessOp = Extract<Op, { op: `member.${string}` | `component.${string}` }>;

export interface StaticPodOn {
  readonly kind: "static-pod";
  readonly machine: NodeMachine;
  readonly role: StaticRole;
  /** File name in the manifests folder. */
  readonly manifest: string;
}
/** A process that systemd keeps up. */
export interface UnitOn {
  readonly kind: "unit";
  readonly machine: NodeMachine;
  readonly role: "kubelet" | "etcd";
  readonly unit: string;
}

const ROLES = ["apiserver", "controller-manager", "scheduler", "kubelet"] as const;

/** The machine of a node by name. Throws USAGE when there is none. */
export function machineOfContext(context: Pick<ClusterContext, "machines" | "type" | "name">): MachineOf {
  return (node) => {
    const machine = context.machines.find(({ name }) => name === node);
    if (machine !== undefined) return machine;
    throw errorOf(
      "USAGE",
      say`target "${`${context.type}:${context.name}`}" has no node "${node}"`,
      say`nodes are ${context.machines.map(({ name }) => name).join(", ")}`,
    );
  };
}

/** The process that an operation is about. Throws USAGE for a name that stands for none. */
export function processOf(op: ProcessOp, { machineOf, memberOf }: Places): StaticPodOn | UnitOn {
  if ("member" in op) return memberProcess(memberOf(op.member));
  const role = ROLES.find((each) => op.component.startsWith(`${each}-`));
  if (role === undefined) {
    const names = ROLES.map((each) => componentName(each, "NODE")).join(", ");
    throw errorOf(
      "USAGE",
      say`"${op.component}" is not a component: it begins with no known role`,
      say`components are named like ${names}`,
    );
  }
  const machine = machineOf(op.component.slice(role.length + 1));
  return role === "kubelet" ? { kind: "unit", machine, role, unit: "kubelet" } : staticPod(role, machine);
}

function memberProcess({ machine, service }: ClusterMember): StaticPodOn | UnitOn {
  if (service.kind === "unit") return { kind: "unit", machine, role: "etcd", unit: service.unit };
  return staticPod("etcd", machine);
}

/** The member of a name. Throws USAGE when there is none whose machine we get to. */
export function memberOfContext({ members, machines }: Pick<ClusterContext, "members" | "machines">): Places["memberOf"] {
  return (name) => {
    const member = members.find((each) => each.name === name);
    if (member !== undefined) return member;
    // On a node whose etcd could not be found it is where kubeadm puts it, or what a drill left of it is.
    const node = machines.find((each) => each.name === name && each.isNode);
    if (node !== undefined) return memberAt(node);
    const names = members.map((each) => each.name).join(", ");
    throw errorOf(
      "USAGE",
      say`no machine that Firedrill gets to runs an etcd member "${name}"`,
      members.length === 0 ? say`name the hosts of etcd in the profile` : say`members are ${names}`,
    );
  };
}

function staticPod(role: StaticRole, machine: NodeMachine): StaticPodOn {
  if (!machine.controlPlane) {
    throw errorOf("USAGE", say`node "${machine.name}" has no ${role}: it is not a control plane node`, say`name a control plane node`);
  }
  const manifest = STATIC_PODS.find((each) => each.role === role)?.manifest ?? `${role}.yaml`;
  return { kind: "static-pod", machine, role, manifest };
}
