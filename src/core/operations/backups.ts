// Operations that boot a backup in isolation on the runner's machine.
import { z } from "zod";
import { comparisonSchema, databaseCheck } from "../backup/restore-options.ts";
import { volumeAccess, volumePermissions, volumePlace } from "../backup/volume-access.ts";
import type { Permission } from "../kube/permission.ts";
import { type Known, operation, tag } from "./define.ts";

const rehearsal = {
  tag,
  /** A file, a folder (its newest file is used), s3://BUCKET/KEY, or pvc://NAMESPACE/CLAIM/PATH. */
  from: z.string().min(1),
  /** Options for reading a claim. */
  volume: volumeAccess.optional(),
  /**
   * A shell command that writes the backup to standard output; with it, `from` may be any address.
   */
  fetch: z.string().min(1).optional(),
  /** The keys kept for a real restore: a folder or a token file on the runner's machine. */
  kit: z.string().min(1).optional(),
  /** Whether to start an API server on a Kubernetes backup. */
  apiServer: z.boolean(),
  /** A file on the runner's machine. */
  encryptionConfig: z.string().nullable(),
  /** For the report. */
  compareWith: comparisonSchema.nullable(),
};
export const snapshotSource = z.object(rehearsal).omit({ apiServer: true }).shape;

export function snapshotPermissions({
  from = "",
}: Known<{ readonly from: string }>): readonly Permission[] {
  const place = volumePlace(from);
  return place === null ? [] : volumePermissions(place);
}

export const backupOperations = [
  operation("backup.rehearse", {
    role: "offline",
    data: rehearsal,
    permissions: snapshotPermissions,
    part: "backup",
  }),
  /** Restores a PostgreSQL backup into a server that listens on no port, and queries it. */
  operation("backup.restoreDatabase", {
    role: "offline",
    data: {
      tag,
      /** dump://PATH, dump://s3://BUCKET/KEY, pgbackrest://STANZA or command://PROGRAM. */
      from: z.string().min(1),
      user: z.string().min(1),
      ...databaseCheck,
      /** A shell command that writes a dump to standard output. */
      fetch: z.string().min(1).optional(),
      /** libpq connection string of the live original, without a password. Used read-only. */
      against: z.string().min(1).optional(),
      timeoutMs: z.number().positive(),
    },
    permissions: null,
    part: "backup",
  }),
  /** Removes the leftovers of a killed rehearsal. */
  operation("backup.discard", { role: "offline", data: { tag }, permissions: null }),
] as const;
