// Parameters and proof shared by all backup rehearsals.
import { z } from "zod";
import { readInspection } from "../../core/backup/inspection.ts";
import { blockingAnswers, judgeBackup } from "../../core/backup/verdict.ts";
import type { BackupHistory, Proof } from "../../core/drill.ts";
import { recordField } from "../../core/records/recorded.ts";
import { say } from "../../text/say.ts";
import { parseDuration } from "../../util/duration.ts";
import type { Json } from "../../util/json.ts";
import { unproved } from "./unproved.ts";

/** These accept strings, so that a playbook can pass through an empty parameter. */
export const verdictFields = {
  maxAge: z
    .string({ error: 'a duration needs a unit, for example "36h" or "2d"' })
    .refine((text) => text === "" || (parseDuration(text) ?? 0) > 0, { error: 'a duration needs a unit, for example "36h" or "2d"' })
    .optional()
    .meta({ examples: ["2d"] })
    .describe(
      "An older backup fails. Without it, the newest of a series may be twice as old as its schedule's interval or its usual gap, else eight days; a backup named exactly has no limit.",
    ),
  ignore: z
    .union([z.array(z.string().min(1)), z.string()])
    .default([])
    .transform((names) => (typeof names === "string" ? names.split(",").flatMap((name) => name.trim() || []) : names))
    .describe('What may be missing or empty, as the report names it: "Secret shop/tls", "Volume shop/cache", "public.jobs".'),
};

export const fetchField: z.ZodOptional<z.ZodString> = z
  .string()
  .optional()
  .describe("A shell command that writes the backup named by $1 to standard output, for encrypted backups and other stores.");

/** Drops empty values, so that operations without a newer field keep the same data and plan digest as in released versions. */
export function omitEmpty<K extends string>(fields: Readonly<Record<K, string | undefined>>): Partial<Record<K, string>> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined && value !== "")) as Partial<
    Record<K, string>
  >;
}

interface BackupRequirements {
  readonly maxAge?: string | undefined;
  readonly ignore: readonly string[];
  readonly kit?: string | undefined;
}

/** Reports build the headline from `backup`, so `because` stays short. */
export function proveBackup(
  evidence: readonly Json[],
  { maxAge = "", ignore, kit = "" }: BackupRequirements,
  { subject, earlier }: BackupHistory,
): Proof {
  const inspection = evidence.map(readInspection).find((each) => each !== null);
  if (inspection === undefined) return unproved(say`the backup was not rehearsed`);
  const backup = judgeBackup(inspection, { subject, maxAgeMs: parseDuration(maxAge) ?? null, ignore, hasKit: kit !== "", earlier });
  const [blocking] = blockingAnswers(backup);
  if (blocking === undefined) return { proved: true, ...recordField("because", say`the backup restores`), backup };
  const why = blocking.findings[0];
  return { ...unproved(why?.message ?? say`${why?.note ?? ""}`), ...(blocking.answer === "no" && { failed: true }), backup };
}
