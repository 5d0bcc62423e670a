import type { Lease } from "../../core/kube/objects.ts";

/** client-go's default lease duration for leader election. */
const DEFAULT_DURATION_S = 15;

/** A lease as last seen, and the time of its last change on our clock. */
export interface ObservedLease {
  readonly renewTime: string;
  readonly holder: string;
  readonly durationMs: number;
  readonly changedAtMs: number;
}

/**
 * Records a lease. Its timestamps use the holder's clock, so we only detect changes and time them on our own. A lease seen for the first time counts
 * as just renewed.
 */
export function noteLease(before: ObservedLease | undefined, lease: Lease, nowMs: number): ObservedLease {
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

/** Whether the lease has a holder and was renewed within its duration. */
export function isLeaseHeld(lease: ObservedLease | undefined, nowMs: number): boolean {
  return lease !== undefined && lease.holder !== "" && nowMs - lease.changedAtMs <= lease.durationMs;
}
