// The few numbers of a backup's verdict that histories keep and metrics export.
import { z } from "zod";
import type { RunRecord } from "../records/record.ts";
import { readVerdict } from "./verdict.ts";

export const figuresShape = z.looseObject({
  /** The moment that the restored data is from, RFC 3339. */
  dataAt: z.string().nullable(),
  /** At the rehearsal. */
  ageMs: z.number().nullable(),
  limitMs: z.number().nullable(),
  /** Totals by unit: rows, files, bytes, objects, keys. */
  size: z.record(z.string(), z.number()),
});
export type BackupFigures = z.output<typeof figuresShape>;

/** Of the last backup that a run judged; null without one. */
export function backupFigures({ steps }: Pick<RunRecord, "steps">): BackupFigures | null {
  const verdict = steps.flatMap(({ effect }) => (effect?.backup === undefined ? [] : (readVerdict(effect.backup) ?? []))).at(-1);
  if (verdict === undefined) return null;
  const size: Record<string, number> = {};
  for (const { name, unit, count } of verdict.contents) if (name === "") size[unit] = (size[unit] ?? 0) + count;
  return { dataAt: verdict.dataAt, ageMs: verdict.ageMs, limitMs: verdict.limitMs, size };
}
