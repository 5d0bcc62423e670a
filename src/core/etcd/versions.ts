// Features that etcd added in patch releases, for members that we only reach over the network.
// Local binaries are probed directly (etcd-probe.ts).

/**
 * First patch release of each minor version with the feature. Later minors always have it. Source:
 * etcd's CHANGELOG-3.4.md and CHANGELOG-3.5.md.
 */
const SINCE = {
  /** `snapshot restore --bump-revision --mark-compacted`. */
  bumpRevision: { "3.4": 27, "3.5": 10 },
  /**
   * A leader whose disk stalled no longer revokes the leases that its successor renewed
   * (etcd#15247).
   */
  keepsLeases: { "3.4": 31, "3.5": 13 },
} as const;

const LAST_OLD_MINOR = 5;

/** Whether this etcd version has the feature. An unparsable version is assumed to be recent. */
export function etcdHas(version: string, what: keyof typeof SINCE): boolean {
  const [, major, minor, patch] = /^v?(\d+)\.(\d+)\.(\d+)/.exec(version) ?? [];
  if (major !== "3" || Number(minor) > LAST_OLD_MINOR) return true;
  const first: Readonly<Record<string, number>> = SINCE[what];
  const since = first[`${major}.${minor}`];
  return since !== undefined && Number(patch) >= since;
}
