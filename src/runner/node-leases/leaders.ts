// Decides whether the scheduler and the controller manager keep a leader while an API server is down.
import type { LeaseView } from "../../core/kube/client.ts";
import type { LeaderGap } from "../../core/records/nodes/node-leases.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { HUNG_CONNECTION_MS } from "./bystander.ts";

/** A standby reads the lease up to 4.4 s apart: once to see it stop, and once to take it. */
const TAKE_OVER_MS = 10_000;
/** Added to a suggested hold, for the balancer to take a server out and the probes to see that. */
const FAILOVER_MS = 20_000;
/** Below the 40 s in which the victim's own node may turn NotReady. */
const MAX_WAIT_MS = 35_000;

export interface Leader {
  lease: LeaseView;
  /** Time of the last reading. */
  readAtMs: number;
  /** The last renewal came after this time. */
  renewedAfterMs: number;
  /** Time since the last renewal in which the API took writes. */
  missedMs: number;
  /** Set if the lease stood still from the fault until its undo. */
  gap?: LeaderGap;
}

export interface TimedView {
  readonly view: ClusterView;
  readonly atMs: number;
}

/** The leases that have a candidate left. */
export function listLeaders(seen: TimedView | null, victims: readonly string[]): readonly Leader[] {
  const { leases = [], components = [] } = seen?.view.kube ?? {};
  const spared = components.filter(({ name }) => !victims.includes(name));
  return leases
    .filter(
      ({ role, renewTime }) => renewTime !== null && spared.some((each) => each.role === role),
    )
    .map((lease) => ({ lease, readAtMs: seen?.atMs ?? 0, renewedAfterMs: 0, missedMs: 0 }));
}

export function updateLeader(
  leader: Leader,
  { view, atMs }: TimedView,
  writableForMs: number,
): void {
  const lease = view.kube?.leases.find(({ name }) => name === leader.lease.name);
  if (lease === undefined) return;
  if (lease.renewTime === leader.lease.renewTime || lease.holderIdentity === "")
    leader.missedMs += Math.max(0, Math.min(atMs - leader.readAtMs, writableForMs));
  else {
    leader.lease = lease;
    leader.renewedAfterMs = leader.readAtMs;
    leader.missedMs = 0;
  }
  leader.readAtMs = atMs;
}

/** Whether a longer hold would show if a standby takes over. */
export function awaitsTakeOver(leader: Leader, faultAtMs: number, nowMs: number): boolean {
  return leader.renewedAfterMs < faultAtMs && nowMs - faultAtMs < MAX_WAIT_MS;
}

export function noteLeaderAtUndo(leader: Leader, faultAtMs: number, mayHang: boolean): void {
  const { lease, renewedAfterMs, readAtMs, missedMs } = leader;
  if (renewedAfterMs >= faultAtMs) return;
  const allowedMs = lease.durationMs + (mayHang ? HUNG_CONNECTION_MS : TAKE_OVER_MS);
  leader.gap = {
    role: lease.role,
    silentMs: Math.round(Math.max(0, readAtMs - faultAtMs)),
    ...(missedMs < allowedMs && { neededHoldMs: allowedMs + FAILOVER_MS }),
  };
}

/** A lease that doesn't move after the undo either may be unused. `lease-held` judges that. */
export function listLeaderGaps(
  leaders: readonly Leader[],
  faultAtMs: number,
): readonly LeaderGap[] {
  return leaders.flatMap(({ gap, renewedAfterMs }) =>
    gap !== undefined && renewedAfterMs >= faultAtMs ? [gap] : [],
  );
}
