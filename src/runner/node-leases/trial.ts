// Tracks the heartbeats of the bystanders, the nodes that a fault should not disturb. A trial
// covers one fault, from its start until the next fault or the end of the run.

import type { StepIntent } from "../../core/records/event.ts";
import type { LeasesChecked, NodeGroup } from "../../core/records/nodes/node-leases.ts";
import { allowedMs, type Bystander, isBeating, silentMs } from "./bystander.ts";
import { type Leader, listLeaderGaps, noteLeaderAtUndo } from "./leaders.ts";

const MAX_NAMES = 20;
/** Added to a suggested hold, for the balancer to take a server out. */
const FAILOVER_MS = 10_000;

export interface Trial {
  readonly intent: StepIntent;
  readonly nodes: readonly Bystander[];
  /** Empty unless the cluster has to survive without an API server. */
  readonly leaders: readonly Leader[];
  readonly victims: ReadonlySet<string>;
  /** The machines whose API server is down. If there are any, each node has to show a renewal. */
  readonly servers: readonly string[];
  readonly mayHang: boolean;
  isUnchecked: boolean;
  isDue?: boolean;
  injectedAtMs: number;
  undoAtMs: number | null;
}

/** Whether more time would show if the node has a heartbeat. */
export function isOpen({ servers, injectedAtMs }: Trial, node: Bystander): boolean {
  return node.lostMs === undefined && !isBeating(node, servers.length > 0 ? injectedAtMs : 0);
}

/** Notes each node's state at the undo. A later renewal says nothing about surviving the fault. */
export function noteUndo(trial: Trial, atMs: number): void {
  trial.undoAtMs = atMs;
  for (const leader of trial.leaders) noteLeaderAtUndo(leader, trial.injectedAtMs, trial.mayHang);
  for (const node of trial.nodes) {
    node.wasSilentAtUndo =
      node.lostMs === undefined ? isOpen(trial, node) : !isBeating(node, trial.injectedAtMs);
    node.missedMs = 0;
  }
}

export function summarizeTrial(
  trial: Trial,
  stays: (node: Bystander) => boolean,
  isLast: boolean,
): LeasesChecked {
  const { intent, nodes, mayHang } = trial;
  const staying = nodes.filter(stays);
  const waitedForUndo = ({ wasSilentAtUndo }: Bystander): boolean =>
    intent.goal === "survive" && wasSilentAtUndo === true;
  const lost = staying.filter(({ lostMs }) => lostMs !== undefined);
  const removed = nodes.filter((node) => node.lostMs !== undefined && !stays(node));
  const undecided = staying.filter((node) => node.lostMs === undefined && waitedForUndo(node));
  const tied = lost.find(({ tiedTo }) => tiedTo !== undefined);
  const neededHoldMs = Math.max(...undecided.map((node) => allowedMs(node, mayHang))) + FAILOVER_MS;
  const isUnchecked = trial.isUnchecked || (isLast && staying.some((node) => isOpen(trial, node)));
  const leaderless = listLeaderGaps(trial.leaders, trial.injectedAtMs);
  return {
    step: intent.step,
    watched: nodes.length,
    ...(lost.length > 0 && {
      lost: {
        ...groupNodes(lost),
        ...(lost.some(waitedForUndo) && { untilUndo: true }),
        ...(isLast && lost.some(isGivenUp) && { lasts: true }),
        ...(tied?.tiedTo !== undefined && { tied: { node: tied.name, server: tied.tiedTo } }),
      },
    }),
    ...(undecided.length > 0 && { undecided: { ...groupNodes(undecided), neededHoldMs } }),
    ...(removed.length > 0 && { removed: groupNodes(removed) }),
    ...(leaderless.length > 0 && { leaderless }),
    ...(trial.isDue === true && { isDue: true }),
    ...(isUnchecked && { isUnchecked }),
  };
}

/** Whether a node has had all the time that a kubelet needs to come back. */
export function isGivenUp(node: Bystander): boolean {
  return node.missedMs >= allowedMs(node, true);
}

function groupNodes(nodes: readonly Bystander[]): NodeGroup {
  return {
    count: nodes.length,
    names: nodes.slice(0, MAX_NAMES).map(({ name }) => name),
    silentMs: Math.round(Math.max(...nodes.map((node) => node.lostMs ?? silentMs(node)))),
  };
}
