// Computes due dates with plain calendar arithmetic, independent of the clock and time zone.
import { DAY_MS, parseDuration } from "../../../../util/duration.ts";

const CADENCE_MONTHS: Readonly<Record<string, number>> = {
  monthly: 1,
  quarterly: 3,
  "half-yearly": 6,
  "semi-annually": 6,
  yearly: 12,
  annually: 12,
  annual: 12,
};
const CADENCE_DAYS: Readonly<Record<string, number>> = { daily: 1, weekly: 7, fortnightly: 14 };
/** A hundred years. Longer cadences are never due. */
const MAX_DAYS = 36_525;

/**
 * The day (YYYY-MM-DD, UTC) by which a drill is due again; null unless the cadence is a known word
 * or a duration such as "90d".
 */
export function nextDue(lastPass: string, cadence: string | null): string | null {
  const word = cadence?.trim().toLowerCase() ?? "";
  const match = /^(\d{4})-(\d{2})-(\d{2})T/.exec(lastPass);
  if (match === null) return null;
  const [year, month, day] = [Number(match[1]), Number(match[2]) - 1, Number(match[3])];
  const days = CADENCE_DAYS[word] ?? (parseDuration(word) ?? Number.NaN) / DAY_MS;
  if (days > MAX_DAYS) return null;
  if (Number.isFinite(days)) return isoDay(Date.UTC(year, month, day) + Math.ceil(days) * DAY_MS);
  const months = CADENCE_MONTHS[word];
  return months === undefined ? null : addMonths(year, month, day, months);
}

/**
 * Days from one date (YYYY-MM-DD) to another, negative if it is earlier; NaN for an invalid date.
 */
export function daysBetween(from: string, to: string): number {
  return Math.round(
    (Date.parse(`${to.slice(0, 10)}T00:00:00Z`) - Date.parse(`${from.slice(0, 10)}T00:00:00Z`)) /
      DAY_MS,
  );
}

/** The quarter of an ISO time: "2026Q4". */
export function quarterName(iso: string): string {
  return `${iso.slice(0, 4)}Q${Math.floor((Number(iso.slice(5, 7)) - 1) / 3) + 1}`;
}

function addMonths(year: number, month: number, day: number, months: number): string {
  const at = year * 12 + month + months;
  const [newYear, newMonth] = [Math.floor(at / 12), at % 12];
  // Clamp to the last day of a shorter month instead of rolling over into the next.
  const last = new Date(Date.UTC(newYear, newMonth + 1, 0)).getUTCDate();
  return isoDay(Date.UTC(newYear, newMonth, Math.min(day, last)));
}

function isoDay(ms: number): string {
  return new Date(ms).toISOString().slice(0, 10);
}
