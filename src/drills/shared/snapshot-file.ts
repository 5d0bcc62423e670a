import { z } from "zod";
import { formatAge } from "../../core/backup/age.ts";
import type { ReadContext } from "../../core/drill.ts";
import { errorOf, FiredrillError } from "../../core/errors.ts";
import { snapshotSources } from "../../core/fields.ts";
import type { Packing } from "../../core/operations/snapshots.ts";
import type { BackupDate } from "../../core/target/target.ts";
import { messageText, say } from "../../text/say.ts";
import { isObject } from "../../util/json.ts";

export interface RestoreOptions {
  readonly bumpRevision: number;
  readonly markCompacted: boolean;
}

export type SnapshotFile = {
  readonly file: string;
  /** Null: it can be restored as it is. */
  readonly packing: Packing | null;
  /** Unpacked; 0 when it is still to be taken. */
  readonly sizeBytes: number;
  /** Of a backup file that exists already. */
  readonly dated?: BackupDate;
};

/** The parameter that names it. */
export const snapshotSource: z.ZodString = z
  .string()
  .min(1)
  .describe(
    "Name of the earlier step that took the snapshot, or a backup file, also compressed (gzip, zip, zstd). A relative path starts at the playbook's folder.",
  )
  .register(snapshotSources, { files: true });

/** The snapshot a step restores: what an earlier step of the run produced, or a backup named by its path, which is read whole. */
export async function snapshotFile(context: ReadContext, from: string, options: RestoreOptions): Promise<SnapshotFile> {
  if (options.bumpRevision > 0 && !options.markCompacted) {
    throw errorOf(
      "PLAYBOOK_INVALID",
      say`etcd raises the revision of a restore only together with markCompacted`,
      say`leave markCompacted at true, or set bumpRevision: 0`,
    );
  }
  const output = context.output(from);
  if (isObject(output) && typeof output["file"] === "string") return { file: output["file"], packing: null, sizeBytes: 0 };
  if (output !== undefined && output !== null) {
    throw errorOf("PLAYBOOK_INVALID", say`step "${from}" takes no snapshot`, say`name a step with the drill etcd-snapshot`);
  }
  if (!from.includes("/")) {
    throw errorOf(
      "PLAYBOOK_INVALID",
      say`"${from}" is neither an earlier step nor a path`,
      say`name the step that takes the snapshot, or give a path with a slash in it`,
    );
  }
  try {
    return { file: from, ...(await context.target.readBackup(from, context.signal)) };
  } catch (error) {
    // An earlier step may be about to write it; whoever read the playbook has looked, and this step looks again.
    if (context.ahead && error instanceof FiredrillError && error.code === "SNAPSHOT_INVALID")
      return { file: from, packing: null, sizeBytes: 0 };
    throw error;
  }
}

/** A backup file's age, for the plan, which cuts long lines and so gets no path. Null for a snapshot that this run takes. */
export function describeAge({ dated }: SnapshotFile, nowMs: number): string | null {
  if (dated === undefined) return null;
  const ageMs = nowMs - Date.parse(dated.at);
  if (ageMs < 0) return "the backup is dated in the future, so its age is unknown";
  const age = messageText(formatAge(ageMs));
  return dated.by === "content" ? `the backup was written ${age} ago` : `the backup was written at least ${age} ago, by the file's time`;
}
