// Decides whether an undo still has to stop anything. Repeating its stops on a repaired cluster
// would cause a new outage. The decision covers all of an undo's stops, or none.

import { orUnknown } from "../../util/attempt.ts";
import { findComponent } from "../kube/client.ts";
import { type Op, opFacts, opSubject } from "../operations/index.ts";
import { retryRead } from "../patient-read.ts";
import type { FixedFacts, PutBack, RestartStatus } from "./restarts.ts";
import type { Target } from "./target.ts";
import { type ClusterView, findMember, processIdentity } from "./view.ts";

export function isStop(op: Op): boolean {
  return opFacts(op).stopsProcess === true;
}

/** Whether an operation puts back files that running processes have loaded. */
export function isPutBack(op: Op): boolean {
  return opFacts(op).needsRestart === true;
}

/** An undo without its stops, and without the operations that need a stopped member. */
export function withoutStops(undo: readonly Op[]): readonly Op[] {
  return undo.filter((op) => !isStop(op) && opFacts(op).rewindsEtcd !== true);
}

/** Identifies the processes that an undo would stop, as they are in this view. */
export function identifyStopped(
  undo: readonly Op[],
  view: ClusterView,
): NonNullable<FixedFacts["processes"]> {
  return undo.filter(isStop).map((op) => {
    const name = opSubject(op);
    const process = "member" in op ? findMember(view, name) : findComponent(view.kube, name);
    return { name, identity: processIdentity(process) };
  });
}

/** Evidence that can stand in for a missing receipt. */
export interface OtherEvidence {
  /** The processes from before the fault. If they still run, their files were never replaced. */
  readonly processes?: FixedFacts["processes"];
  /** The auto-undo timers have run the whole undo. */
  readonly hasTimerFinished?: boolean;
}

/**
 * Whether all data and keys are the old ones, and every running process has started since. False
 * if anything can't be read, and for an undo that puts nothing back.
 */
export async function areStopsNeedless(
  target: Pick<Target, "restarts" | "readState">,
  undo: readonly Op[],
  evidence: OtherEvidence,
  signal: AbortSignal,
): Promise<boolean> {
  const { restarts } = target;
  const [putBacks, stops] = [undo.filter(isPutBack), undo.filter(isStop)];
  if (restarts === undefined || putBacks.length === 0 || stops.length === 0) return false;
  const live = await orUnknown(retryRead(() => restarts.read(putBacks, stops, signal), signal));
  if (live === null) return false;
  if (live.putBacks.some((putBack) => needsRestart(putBack, live.processes))) return false;
  const lacksReceipt = live.putBacks.some(({ status }) => status === "unknown");
  if (!lacksReceipt || evidence.hasTimerFinished === true) return true;
  const view = await orUnknown(retryRead(() => target.readState(signal), signal));
  return view !== null && hasNeverStopped(stops, evidence.processes ?? [], view);
}

function needsRestart(putBack: PutBack, processes: RestartStatus["processes"]): boolean {
  if (putBack.status !== "back") return putBack.status === "pending";
  return processes.some(
    ({ node, startedAtMs }) => startedAtMs < putBack.sinceMs && node === (putBack.node ?? node),
  );
}

/** Whether the members are the processes from before the fault. Without members, the components. */
function hasNeverStopped(
  stops: readonly Op[],
  before: NonNullable<FixedFacts["processes"]>,
  view: ClusterView,
): boolean {
  const members = stops.filter((op) => "member" in op);
  return identifyStopped(members.length > 0 ? members : stops, view).every(
    ({ name, identity }) =>
      identity !== processIdentity(undefined) &&
      before.some((was) => was.name === name && was.identity === identity),
  );
}
