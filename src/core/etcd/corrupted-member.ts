// What etcd-corrupt-member leaves: known to the drill, and to whoever finds it without the run's journal.

/** Below a run's own prefix. */
const FOLDER = "corrupt-";

/** The marker whose bytes are changed in one member's database. Its key names the member: whoever finds it knows whom to mend. */
export type CorruptedMember = {
  /** `/firedrill/<run>/corrupt-<tag>/` */
  readonly prefix: string;
  readonly member: string;
};

/** Where every marker below a run's prefix begins. */
export function corruptedFolder(runPrefix: string): string {
  return `${runPrefix}${FOLDER}`;
}

export function corruptedMember(runPrefix: string, tag: string, member: string): CorruptedMember {
  return { prefix: `${corruptedFolder(runPrefix)}${tag}/`, member };
}

export function markerKey({ prefix, member }: CorruptedMember): string {
  return `${prefix}${member}`;
}

/** Reads a marker's key. */
export function corruptedMemberOf(key: string): CorruptedMember {
  const end = key.lastIndexOf("/") + 1;
  return { prefix: key.slice(0, end), member: key.slice(end) };
}
