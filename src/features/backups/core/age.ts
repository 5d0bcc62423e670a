// Answers "Is it recent?" for every kind of backup.

import { formatAge } from "../../../core/backup/format-age.ts";
import { say, type Text } from "../../../text/say.ts";
import { type BackupFinding, type BackupInspection, finding } from "./inspection.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** A weekly backup plus one day's grace. */
const DEFAULT_LIMIT_MS = 8 * DAY_MS;
/** Backups closer together than this are files or retries of the same job. */
const MIN_GAP_MS = 2 * MINUTE_MS;
/** Retention thins out older backups, so only the newest gaps show the schedule. */
const MAX_GAPS = 7;
/** Formats without a time zone can be off by this much. */
const MAX_CLOCK_SKEW_MS = 14 * HOUR_MS;

export interface Age {
  readonly ageMs: number | null;
  readonly limitMs: number | null;
  readonly findings: readonly BackupFinding[];
}

export function judgeAge(inspection: BackupInspection, maxAgeMs: number | null): Age {
  const { dataAt, startedAt, picked, schedule } = inspection;
  const limit = ageLimit(inspection, maxAgeMs);
  const limitMs = limit?.ms ?? null;
  const paused =
    schedule?.paused === true && picked === "newest"
      ? [finding("recent", "no", say`the schedule "${schedule.name}" is paused`, say`resume it`)]
      : [];
  const sinceMs = Date.parse(startedAt) - Date.parse(dataAt ?? "");
  if (limit === null || Number.isNaN(sinceMs))
    return {
      ageMs: null,
      limitMs,
      findings: [
        finding("recent", "unknown", say`the age of the backup's data is unknown`),
        ...paused,
      ],
    };
  if (sinceMs < -MAX_CLOCK_SKEW_MS) {
    const note = say`the backup is dated ${formatAge(-sinceMs)} in the future`;
    const advice = say`check the clocks on this machine and on the machine that made the backup`;
    return {
      ageMs: null,
      limitMs,
      findings: [finding("recent", "unknown", note, advice), ...paused],
    };
  }
  const ageMs = Math.max(0, sinceMs);
  const age = say`it is ${formatAge(ageMs)} old ${DATED_BY[inspection.datedBy]}`;
  const note = say`${age} (limit ${formatAge(limit.ms)}, ${limit.origin})`;
  const advice = say`check the backup job, or change the limit with --max-age`;
  return {
    ageMs,
    limitMs,
    findings: [
      ageMs <= limit.ms ? finding("recent", "yes", note) : finding("recent", "no", note, advice),
      ...paused,
    ],
  };
}

const DATED_BY: Readonly<Record<BackupInspection["datedBy"], Text>> = {
  content: say`by its content`,
  recovery: say`based on the point in time to which the database was recovered`,
  name: say`based on the date in the backup's name`,
  file: say`by its modification time`,
};

function ageLimit(
  { picked, schedule, seriesAt, dataAt }: BackupInspection,
  maxAgeMs: number | null,
): { readonly ms: number; readonly origin: Text } | null {
  if (maxAgeMs !== null) return { ms: maxAgeMs, origin: say`as stated` };
  const byDefault = { ms: DEFAULT_LIMIT_MS, origin: say`the default` };
  // No setting could date a backup that has no date.
  if (picked === "named") return dataAt === null ? null : byDefault;
  if (schedule?.intervalMs != null)
    return { ms: 2 * schedule.intervalMs, origin: say`twice the schedule's interval` };
  const gapMs = usualGapMs(seriesAt);
  return gapMs === null
    ? byDefault
    : { ms: 2 * gapMs, origin: say`twice the usual interval between backups` };
}

/**
 * Lower median of the newest gaps. Null with fewer than two, since a single gap may be the outage
 * that the limit should catch.
 */
function usualGapMs(seriesAt: readonly string[]): number | null {
  const times = seriesAt
    .map((at) => Date.parse(at))
    .filter(Number.isFinite)
    .toSorted((a, b) => b - a);
  const gaps = times
    .slice(1)
    .map((time, index) => (times[index] ?? time) - time)
    .filter((gap) => gap >= MIN_GAP_MS)
    .slice(0, MAX_GAPS)
    .toSorted((a, b) => a - b);
  return gaps.length < 2 ? null : (gaps[Math.floor((gaps.length - 1) / 2)] ?? null);
}
