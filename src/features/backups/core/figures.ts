// Key figures of a backup verdict, stored in histories and exported as metrics.
import { z } from "zod";
import type { RunRecord } from "../../../core/records/record.ts";
import { readVerdict } from "./verdict.ts";

export const figuresShape = z.looseObject({
  /** Timestamp of the restored data, RFC 3339. */
  dataAt: z.string().nullable(),
  /** Age at the time of the rehearsal. */
  ageMs: z.number().nullable(),
  limitMs: z.number().nullable(),
  /** Totals by unit: rows, files, bytes, objects, keys. */
  size: z.record(z.string(), z.number()),
  /** Absent unless a kit was tried, with a result. */
  kitFits: z.boolean().optional(),
});
export type BackupFigures = z.output<typeof figuresShape>;

/** Figures of the last backup judged in a run; null if there is none. */
export function backupFigures({ steps }: Pick<RunRecord, "steps">): BackupFigures | null {
  const verdict = steps
    .flatMap(({ effect }) =>
      effect?.backup === undefined ? [] : (readVerdict(effect.backup) ?? []),
    )
    .at(-1);
  if (verdict === undefined) return null;
  const size: Record<string, number> = {};
  for (const { name, unit, count } of verdict.contents)
    if (name === "") size[unit] = (size[unit] ?? 0) + count;
  const opens =
    verdict.answers.find(({ question, isOptional }) => question === "opens" && !isOptional)
      ?.answer ?? "unknown";
  const rejectsToken =
    verdict.rebuild?.by === "firedrill" &&
    verdict.rebuild.levels.some(({ level, answer }) => level === "token" && answer === "no");
  const kit = opens !== "unknown" && { kitFits: opens === "yes" && !rejectsToken };
  return { dataAt: verdict.dataAt, ageMs: verdict.ageMs, limitMs: verdict.limitMs, size, ...kit };
}
