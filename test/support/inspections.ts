import {
  type Amount,
  type BackupInspection,
  finding,
} from "../../src/features/backups/core/inspection.ts";
import {
  LEVELS,
  type Level,
  type Reading,
  type Rebuild,
  reading,
} from "../../src/features/backups/core/rebuild.ts";

export const INSPECTED_AT = "2026-12-26T12:00:00.000Z";

export function hoursAgo(hours: number): string {
  return new Date(Date.parse(INSPECTED_AT) - hours * 3_600_000).toISOString();
}

export function tableRows(name: string, count: number, more: Partial<Amount> = {}): Amount {
  return { part: "Database shop", name, unit: "rows", count, live: null, ...more };
}

/** A good backup, ten hours old. */
export function goodInspection(more: Partial<BackupInspection> = {}): BackupInspection {
  return {
    kind: "dump",
    source: "/backups/shop.dump",
    picked: "newest",
    dataAt: hoursAgo(10),
    datedBy: "content",
    startedAt: INSPECTED_AT,
    schedule: null,
    seriesAt: [],
    isolation: null,
    findings: [finding("right", "yes", "it was read"), finding("whole", "yes", "it restores")],
    amounts: [tableRows("public.orders", 1000), tableRows("public.users", 200)],
    ...more,
  };
}

export function goodRebuild(answers: Partial<Record<Level, Reading["answer"]>> = {}): Rebuild {
  const levels = LEVELS.map((level, index) => ({
    ...reading(answers[level] ?? "yes", `seen at ${level}`),
    level,
    afterMs: level in answers ? null : 10_000 * index,
  }));
  return {
    version: 2,
    on: "containers",
    by: "firedrill",
    levels,
    workloads: { running: 3, total: 3 },
    stopped: [],
    differences: [],
    tookMs: 70_000,
    limitMs: null,
  };
}
