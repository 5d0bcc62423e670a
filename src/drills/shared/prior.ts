// Procedures that take the whole cluster apart put back what was there: data, and who ran, and who was paused.
import type { StepPlan } from "../../core/drill.ts";
import type { Op } from "../../core/operations/index.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { type ControlPlane, controlPlaneOf, pauseAgain, startControlPlane, stopControlPlane } from "./control-plane.ts";
import { isUp } from "./pick.ts";
import { waitFor } from "./processes.ts";

export type Prior = {
  /** Every member the procedure touches. */
  readonly members: readonly string[];
  readonly ran: readonly string[];
  readonly paused: readonly string[];
  readonly hadLeader: boolean;
  readonly controlPlane: ControlPlane;
  /** Absent on a local target. */
  readonly onMachines?: true;
};

/** What of these members is to be restored. */
export function priorOf(view: ClusterView, members: readonly string[]): Prior {
  const touched = view.members.filter((member) => members.includes(member.name));
  const names = (which: (member: (typeof touched)[number]) => boolean): readonly string[] =>
    touched.filter((member) => which(member)).map((member) => member.name);
  return {
    members,
    ran: names(isUp),
    paused: names((member) => member.running && member.paused),
    hadLeader: view.leader !== null,
    controlPlane: controlPlaneOf(view),
    ...(view.machines !== undefined && { onMachines: true }),
  };
}

/**
 * Old data back in place, and the same processes running as before. Killing is safe here: what the members wrote since is thrown
 * away with the data it went to, and data that was never set aside is safe in etcd's synced log. A control plane is started anew every
 * time: going back to old data is a revision that goes backwards under its caches, which nothing makes them notice. `withData` puts back what belongs to the old data.
 */
export function bringAllBack(prior: Prior, tag: string, withData: readonly Op[] = []): readonly Op[] {
  const each = (op: (member: string) => Op, members = prior.members): readonly Op[] => members.map((member) => op(member));
  const { controlPlane } = prior;
  return [
    ...stopControlPlane(controlPlane),
    ...each((member) => ({ op: "member.stop", member, how: "kill" })),
    ...each((member) => ({ op: "data.bringBack", member, tag })),
    ...withData,
    ...each((member) => ({ op: "member.start", member }), [...prior.ran, ...prior.paused]),
    ...waitFor(prior.ran, prior.hadLeader, true),
    ...startControlPlane(controlPlane, controlPlane.ready),
    ...each((member) => ({ op: "member.pause", member }), prior.paused),
    ...pauseAgain(controlPlane),
  ];
}

/**
 * Longest bringing all back may take, ms: the usual three minutes, and under a control plane another one for each member. Seen on kubeadm clusters
 * (src/targets/README.md): a kubelet that does not start a static pod again until it is itself started anew, after 45 s, and nodes come one after the other.
 */
function bringAllBackWithinMs({ members, controlPlane }: Prior): number {
  return 180_000 + (controlPlane.servers.length === 0 ? 0 : 60_000 * members.length);
}

/** On real machines the procedure restarts as much as its undo does. Cut short by its deadline, it would be undone after the new data has served. */
export function timeToRebuild(prior: Prior): Pick<StepPlan, "undoWithinMs" | "recoverWithinMs"> {
  const withinMs = bringAllBackWithinMs(prior);
  return { undoWithinMs: withinMs, ...(prior.onMachines === true && { recoverWithinMs: withinMs }) };
}

/** For the plan: what `bringAllBack` leaves to a person. */
export function leftToRestart({ controlPlane }: Prior): readonly string[] {
  if (controlPlane.servers.length === 0) return [];
  return [
    "if this is undone after the new etcd has served, restart every kubelet, then kube-proxy, the network add-on, DNS and your operators",
  ];
}
