// What etcd learned with a patch release, in one place. What a program on this machine can do is asked of the program itself (assets-probe.ts); this is for
// members that are only spoken to.

/** The first patch release of each minor that has it; later minors have it from the start. Source: etcd's CHANGELOG-3.4.md and CHANGELOG-3.5.md. */
const SINCE = {
  /** `snapshot restore --bump-revision --mark-compacted`. */
  bumpRevision: { "3.4": 27, "3.5": 10 },
} as const;

const LAST_OLD_MINOR = 5;

/** Whether an etcd of that version has it. A version that cannot be read is taken for a new one. */
export function etcdHas(version: string, what: keyof typeof SINCE): boolean {
  const [, major, minor, patch] = /^v?(\d+)\.(\d+)\.(\d+)/.exec(version) ?? [];
  if (major !== "3" || Number(minor) > LAST_OLD_MINOR) return true;
  const first: Readonly<Record<string, number>> = SINCE[what];
  const since = first[`${major}.${minor}`];
  return since !== undefined && Number(patch) >= since;
}
