// Restores the prior state after procedures that dismantle the whole cluster: the data, and which
// members were running or frozen.
import type { StepPlan } from "../../core/drill.ts";
import type { Op } from "../../core/operations/index.ts";
import type { ClusterView } from "../../core/target/view.ts";
import {
  type ControlPlane,
  pauseAgain,
  runningControlPlane,
  startControlPlane,
  stopControlPlane,
} from "./control-plane.ts";
import { isUp } from "./pick.ts";
import { waitFor } from "./processes.ts";

export type PriorState = {
  /** Every member the procedure touches. */
  readonly members: readonly string[];
  readonly ran: readonly string[];
  readonly paused: readonly string[];
  readonly hadLeader: boolean;
  readonly controlPlane: ControlPlane;
  /** Absent on a local target. */
  readonly onMachines?: true;
};

/** Captures the state to restore for these members. */
export function capturePrior(view: ClusterView, members: readonly string[]): PriorState {
  const touched = view.members.filter((member) => members.includes(member.name));
  const names = (which: (member: (typeof touched)[number]) => boolean): readonly string[] =>
    touched.filter((member) => which(member)).map((member) => member.name);
  return {
    members,
    ran: names(isUp),
    paused: names((member) => member.running && member.paused),
    hadLeader: view.leader !== null,
    controlPlane: runningControlPlane(view),
    ...(view.machines !== undefined && { onMachines: true }),
  };
}

/**
 * Restores the old data and the processes that ran before. Killing is safe: no restored
 * member runs by then, and data that was never set aside is in etcd's synced log. The control
 * plane always restarts, because its caches would not notice the revision going backwards.
 * `withData` restores whatever belongs with the old data. On a cluster that is already repaired,
 * the stops are left out (core/target/needless-stops.ts).
 */
export function restorePrior(
  prior: PriorState,
  tag: string,
  withData: readonly Op[] = [],
): readonly Op[] {
  const each = (op: (member: string) => Op, members = prior.members): readonly Op[] =>
    members.map((member) => op(member));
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
 * Timeout for `restorePrior`: the usual three minutes, plus one per member under a control plane.
 * On kubeadm clusters (src/targets/README.md) a kubelet may not restart a static pod until it is
 * itself restarted after 45 s, and nodes recover in sequence.
 */
function restoreTimeoutMs({ members, controlPlane }: PriorState): number {
  return 180_000 + (controlPlane.servers.length === 0 ? 0 : 60_000 * members.length);
}

/**
 * The deadlines of such a procedure and of its undo. On real machines the procedure restarts as
 * much as its undo does.
 */
export function rebuildTimeouts(
  prior: PriorState,
): Pick<StepPlan, "undoWithinMs" | "recoverWithinMs"> {
  const withinMs = restoreTimeoutMs(prior);
  return {
    undoWithinMs: withinMs,
    ...(prior.onMachines === true && { recoverWithinMs: withinMs }),
  };
}

/**
 * A procedure whose new cluster can serve once `starts` begins. From there on the old data is kept
 * out of reach, and `finish` takes the place of the undo.
 */
export function withNoReturn(
  { members }: PriorState,
  tag: string,
  parts: Readonly<Record<"prepares" | "starts" | "finish", readonly Op[]>>,
): Pick<StepPlan, "recovers" | "noReturn"> {
  const keeps = members.map((member): Op => ({ op: "data.keep", member, tag }));
  return {
    recovers: [...parts.prepares, ...keeps, ...parts.starts],
    noReturn: { at: parts.prepares.length, finish: [...keeps, ...parts.finish] },
  };
}

/** The plan's note on what an interruption does. */
export const NO_RETURN_NOTE =
  "once the new etcd can start, an interruption is not undone: the procedure is finished, and the old data is kept";
