// Parameters and proof shared by the drills that rehearse (test-restore) a backup.
import { z } from "zod";
import { comparisonSchema } from "../../../../core/backup/restore-options.ts";
import { backupSubject } from "../../../../core/backup/subject.ts";
import { volumeAccess, volumePlace } from "../../../../core/backup/volume-access.ts";
import type { BackupHistory, Proof } from "../../../../core/drill.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { say } from "../../../../text/say.ts";
import { parseDuration } from "../../../../util/duration.ts";
import type { Json } from "../../../../util/json.ts";
import { readInspection } from "../../core/inspection.ts";
import { blockingAnswers, judgeBackup } from "../../core/verdict.ts";

/** A list, or one string with commas. */
export const nameList = z
  .union([z.array(z.string().min(1)), z.string()])
  .default([])
  .transform((names) =>
    typeof names === "string" ? names.split(",").flatMap((name) => name.trim() || []) : names,
  );

/** These accept strings, so that a playbook can pass through an empty parameter. */
export const verdictFields = {
  maxAge: z
    .string({ error: 'a duration needs a unit, for example "36h" or "2d"' })
    .refine((text) => text === "" || (parseDuration(text) ?? 0) > 0, {
      error: 'a duration needs a unit, for example "36h" or "2d"',
    })
    .optional()
    .meta({ examples: ["2d"] })
    .describe(
      "Maximum age of the backup. For the latest backup of a series, the default is twice the scheduled or usual interval, or eight days if that is unknown. For a backup that you name exactly, the default is eight days.",
    ),
  ignore: nameList.describe(
    'What may be missing or empty, as the report names it: "Secret shop/tls", "Volume shop/cache", "public.jobs". With "read-only", a copy that rejects writes is only a warning.',
  ),
};

export const fetchField: z.ZodOptional<z.ZodString> = z
  .string()
  .optional()
  .describe(
    "A shell command that writes the backup named by $1 to standard output, for encrypted backups and other stores.",
  );

/**
 * Basis of the step's timeout: the 8 GiB maximum database from etcd's guide, read, unpacked,
 * restored and served.
 */
export const MAX_SNAPSHOT_BYTES = 4 * 8 * 1024 ** 3;

export const snapshotFields = {
  from: z
    .string()
    .refine((text) => /^(\/|(?!pvc:)\w+:\/\/)/.test(text) || volumePlace(text) !== null, {
      error: "write an absolute path, s3://BUCKET/KEY, or pvc://NAMESPACE/CLAIM/PATH",
    })
    .meta({ examples: ["/var/backups/etcd"] })
    .describe(
      "The backup's location: an absolute path, s3://BUCKET/KEY, or pvc://NAMESPACE/CLAIM/PATH for a PersistentVolumeClaim. A folder or s3://BUCKET/PREFIX/ selects the latest snapshot in it. The file may be compressed (gzip, zip, zstd, xz) or inside a tar or zip archive.",
    ),
  volume: volumeAccess
    .optional()
    .describe("How to read the PersistentVolumeClaim. Only for pvc:// locations."),
  encryptionConfig: z
    .string()
    .regex(/^\//, { error: "use an absolute path" })
    .optional()
    .meta({ examples: ["/etc/kubernetes/enc/enc.yaml"] })
    .describe(
      "Absolute path to the API servers' EncryptionConfiguration. Needed to read encrypted Secrets.",
    ),
  fetch: fetchField,
  compareWith: comparisonSchema
    .optional()
    .describe(
      "Object counts to compare the backup with. `firedrill rehearse-backup` takes them from a cluster or from the last rehearsal.",
    ),
};

export function snapshotSubject({
  from,
  volume,
}: Pick<z.output<z.ZodObject<typeof snapshotFields>>, "from" | "volume">): string {
  return [backupSubject(from), ...(volume?.context === undefined ? [] : [volume.context])].join(
    " ",
  );
}

/**
 * Drops empty values, so that operations without a newer field keep the same data and plan digest
 * as in released versions.
 */
export function omitEmpty<K extends string>(
  fields: Readonly<Record<K, string | undefined>>,
): Partial<Record<K, string>> {
  return Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined && value !== ""),
  ) as Partial<Record<K, string>>;
}

interface BackupRequirements {
  readonly maxAge?: string | undefined;
  readonly ignore: readonly string[];
  readonly kit?: string | undefined;
}

/**
 * Turns a rehearsal's evidence into the step's proof. Reports build the headline from `backup`, so
 * `because` stays short.
 */
export function proveBackup(
  evidence: readonly Json[],
  { maxAge = "", ignore, kit = "" }: BackupRequirements,
  { subject, earlier }: BackupHistory,
): Proof {
  const inspection = evidence.map(readInspection).find((each) => each !== null);
  if (inspection === undefined) return unproved(say`the backup was not rehearsed`);
  const backup = judgeBackup(inspection, {
    subject,
    maxAgeMs: parseDuration(maxAge) ?? null,
    ignore,
    hasKit: kit !== "",
    earlier,
  });
  const [blocking] = blockingAnswers(backup);
  if (blocking === undefined)
    return { proved: true, ...recordField("because", say`the backup restores`), backup };
  const why = blocking.findings[0];
  return {
    ...unproved(why?.message ?? say`${why?.note ?? ""}`),
    ...(blocking.answer === "no" && { failed: true }),
    backup,
  };
}
