import type { Lease } from "../../core/kube/objects.ts";

/** client-go's default lease duration for leader election. */
const DEFAULT_DURATION_S = 15;

/** A lease as last seen, and when on our own clock it was last seen to change. */
export interface LeaseSeen {
  readonly renewTime: string;
  readonly holder: string;
  readonly durationMs: number;
  readonly changedAtMs: number;
}

/**
 * Takes note of a lease. Its times are by its holder's clock and are only compared with each other: a renewal is a change, seen at a time
 * of ours. One that is seen for the first time has the benefit of the doubt.
 */
export function noteLease(before: LeaseSeen | undefined, lease: Lease, nowMs: number): LeaseSeen {
  const renewTime = lease.spec?.renewTime ?? "";
  const holder = lease.spec?.holderIdentity ?? "";
  const same = before !== undefined && before.renewTime === renewTime && before.holder === holder;
  return {
    renewTime,
    holder,
    durationMs: (lease.spec?.leaseDurationSeconds ?? DEFAULT_DURATION_S) * 1000,
    changedAtMs: same ? before.changedAtMs : nowMs,
  };
}

/** Whether somebody holds it and renewed it within its duration. */
export function isLeaseHeld(lease: LeaseSeen | undefined, nowMs: number): boolean {
  return lease !== undefined && lease.holder !== "" && nowMs - lease.changedAtMs <= lease.durationMs;
}
