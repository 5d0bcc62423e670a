// Finds and reads the snapshot that a drill restores.
import { z } from "zod";
import { formatAge } from "../../core/backup/format-age.ts";
import type { ReadContext } from "../../core/drill.ts";
import { createError, FiredrillError } from "../../core/errors.ts";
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
  /** Null if the file needs no unpacking. */
  readonly packing: Packing | null;
  /** Unpacked size; 0 if the snapshot has not been taken yet. */
  readonly sizeBytes: number;
  /** Only set for an existing backup file. */
  readonly dated?: BackupDate;
};

/** The parameter that names the snapshot. */
export const snapshotSource: z.ZodString = z
  .string()
  .min(1)
  .meta({ examples: ["Take a snapshot"] })
  .describe(
    "Name of the earlier step that took the snapshot, or the path of a backup file, which may be compressed (gzip, zip, zstd). A relative path starts at the playbook's folder.",
  )
  .register(snapshotSources, { files: true });

/**
 * Resolves the snapshot to restore: an earlier step's output, or a backup file, which is read in
 * full.
 */
export async function snapshotFile(
  context: ReadContext,
  from: string,
  options: RestoreOptions,
): Promise<SnapshotFile> {
  if (options.bumpRevision > 0 && !options.markCompacted) {
    throw createError(
      "PLAYBOOK_INVALID",
      say`etcd requires markCompacted when a restore bumps the revision`,
      say`leave "markCompacted" set to true, or set "bumpRevision" to 0`,
    );
  }
  const output = context.output(from);
  if (isObject(output) && typeof output["file"] === "string")
    return { file: output["file"], packing: null, sizeBytes: 0 };
  if (output !== undefined && output !== null) {
    throw createError(
      "PLAYBOOK_INVALID",
      say`step "${from}" takes no snapshot`,
      say`name a step that runs the etcd-snapshot drill`,
    );
  }
  if (!from.includes("/")) {
    throw createError(
      "PLAYBOOK_INVALID",
      say`"${from}" is neither an earlier step nor a path`,
      say`give the id of the step that takes the snapshot, or a file path that contains a slash`,
    );
  }
  try {
    return { file: from, ...(await context.target.readBackup(from, context.signal)) };
  } catch (error) {
    // An earlier step may still create the file. It was checked when the playbook was loaded, and
    // is checked again when this step runs.
    if (context.ahead && error instanceof FiredrillError && error.code === "SNAPSHOT_INVALID")
      return { file: from, packing: null, sizeBytes: 0 };
    throw error;
  }
}

/**
 * A backup file's age, for the plan. Omits the path because the plan truncates long lines. Null for
 * a snapshot that this run takes.
 */
export function describeAge({ dated }: SnapshotFile, nowMs: number): string | null {
  if (dated === undefined) return null;
  const ageMs = nowMs - Date.parse(dated.at);
  if (ageMs < 0) return "the backup is dated in the future, so its age is unknown";
  const age = messageText(formatAge(ageMs));
  return dated.by === "content"
    ? `the backup was written ${age} ago`
    : `the backup was written at least ${age} ago, by the file's time`;
}
