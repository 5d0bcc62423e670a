// Booting a backup by itself, on the runner's machine.
import { z } from "zod";
import { type BackupEvidence, backupEvidence, comparisonSchema } from "../backup/evidence.ts";
import { databaseCheck } from "../data/database-check.ts";
import { volumeAccess, volumePermissions, volumePlace } from "../data/volume-access.ts";
import type { Act } from "../records/event.ts";
import { operation, tag } from "./define.ts";
import type { Op } from "./index.ts";

export const backupOperations = [
  operation("backup.rehearse", {
    role: "offline",
    data: {
      tag,
      /** A file, a folder of which the newest is taken, s3://BUCKET/KEY, or pvc://NAMESPACE/CLAIM/PATH. */
      from: z.string().min(1),
      /** How a claim is read. */
      volume: volumeAccess.optional(),
      /** A shell command that writes the backup to standard output; with it, `from` may be any address. */
      fetch: z.string().min(1).optional(),
      /** The keys that are kept for the day of a restore: a folder or a token file on the runner's machine. */
      kit: z.string().min(1).optional(),
      /** Whether one is started on a backup of Kubernetes. */
      apiServer: z.boolean(),
      /** A file on the runner's machine. */
      encryptionConfig: z.string().nullable(),
      /** For the report. */
      compareWith: comparisonSchema.nullable(),
    },
    permissions: ({ from = "" }) => {
      const place = volumePlace(from);
      return place === null ? [] : volumePermissions(place);
    },
    part: "backup",
  }),
  /** Restores a PostgreSQL backup into a server that listens on no port, and asks it. */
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
      /** The live original, as libpq takes it, without a password. It is only read. */
      against: z.string().min(1).optional(),
      timeoutMs: z.number().positive(),
    },
    permissions: null,
    part: "backup",
  }),
  /** Removes what a rehearsal that was killed has left. */
  operation("backup.discard", { role: "offline", data: { tag }, permissions: null }),
] as const;

/** What a rehearsal found in a backup; null for any other operation. */
export function rehearsalEvidence(op: Op, evidence: Act["evidence"]): BackupEvidence | null {
  return op.op === "backup.rehearse" ? backupEvidence(evidence) : null;
}
