// What the operations on a kubeadm cluster take on its machines.
import type { Op } from "../../core/op.ts";
import { snapshotBytes } from "../etcd/snapshot-needs.ts";
import type { NeedCheck } from "../tools/need-checks.ts";
import type { ClusterContext, ClusterMember, MachineOf, Places } from "./context.ts";
import { needsByteSearch, needsNodeSpace, needsPacketFilter, needsPrograms, needsRestoreTool } from "./node-needs.ts";
import { type ProcessOp, processOf } from "./node-process.ts";
import type { PkiOp } from "./operations/certificates/index.ts";
import { type DataOp, HEADROOM_KIB } from "./operations/data/index.ts";
import { restoreBytes } from "./operations/data/restore.ts";
import type { CutOp } from "./operations/network/cuts.ts";
import type { RouteOp } from "./operations/routes/index.ts";

export function dataNeeds(op: DataOp, before: readonly Op[], context: ClusterContext): readonly NeedCheck[] {
  const member = context.memberOf(op.member);
  const { machine, dataDir } = member;
  switch (op.op) {
    case "data.copyAside":
      return [needsNodeSpace(machine, dataDir, "copy etcd's data", (size) => size + HEADROOM_KIB * 1024, [`${dataDir}/member`])];
    case "data.flip":
      return [needsByteSearch(machine)];
    case "data.restore":
      return restoreNeeds(member, op.snapshot, before, context);
    case "data.setAside":
    case "data.bringBack":
    case "data.discardAside":
      return [];
  }
}

/** Restoring `snapshot` on a node: its tool, and room beside the data that is there. */
export function restoreNeeds(
  member: ClusterMember,
  snapshot: string,
  before: readonly Op[],
  context: ClusterContext,
): readonly NeedCheck[] {
  const needed = async (_measured: number, signal: AbortSignal): Promise<number> =>
    restoreBytes(await snapshotBytes(snapshot, before, context.look, signal));
  return [needsRestoreTool(member, context), needsNodeSpace(member.machine, member.dataDir, "restore a snapshot", needed)];
}

/** systemd keeps a kubelet up, and starts one that a static pod waits for. */
export function processNeeds(op: ProcessOp, places: Places): readonly NeedCheck[] {
  const on = processOf(op, places);
  return on.kind === "unit"
    ? [needsPrograms(on.machine, ["systemctl"], `stop and start ${on.role === "kubelet" ? "the kubelet" : "etcd"}`)]
    : [];
}

export function cutNeeds(op: CutOp, machineOf: MachineOf): readonly NeedCheck[] {
  const nodes = op.op === "links.set" ? op.links.map(({ to }) => to) : op.op === "network.cut" ? op.cuts.map(({ node }) => node) : op.nodes;
  return nodes.map((node) => needsPacketFilter(machineOf(node)));
}

export function routeNeeds(op: RouteOp, machineOf: MachineOf): readonly NeedCheck[] {
  switch (op.op) {
    case "routes.keep":
    case "routes.drop":
    case "routes.bringBack":
      return [needsPrograms(machineOf(op.node), ["ip", "grep", "sed", "tr"], "write routes down and put them back")];
    case "network.restart":
      return [needsPrograms(machineOf(op.node), ["systemctl"], "restart the network service")];
    case "wait.podsReached":
      return op.observers.map(({ node }) => needsPrograms(machineOf(node), ["nsenter", "bash", "timeout"], "reach pods from a pod"));
  }
}

export function pkiNeeds(op: PkiOp, machineOf: MachineOf): readonly NeedCheck[] {
  const machine = machineOf(op.node);
  if (op.op === "pki.renew") return [needsPrograms(machine, ["kubeadm"], "renew certificates")];
  if (op.op === "pki.expire") return [needsPrograms(machine, ["openssl", "base64"], "sign an expired certificate")];
  return op.op === "pki.bringBack" ? [needsPrograms(machine, ["cmp", "find"], "put old certificates back")] : [];
}
