// Parses backup file names for the job's run time and series.
import { wallNow } from "../../util/clock.ts";
import { DAY_MS } from "../../util/duration.ts";

const DATE = String.raw`(20\d\d)[-_./]?(0[1-9]|1[0-2])[-_./]?(0[1-9]|[12]\d|3[01])`;
const CLOCK = String.raw`[-_.T /]{0,2}([01]\d|2[0-3])[-_:.h]?([0-5]\d)(?:[-_:.m]?([0-5]\d)(?:\.?\d{3,9})?)?(Z|\+\d\d:?\d\d)?`;
/** A date with or without a time of day, or seconds since 1970 as k3s writes them. */
const TIME = new RegExp(
  String.raw`(?<!\d)(?:${DATE}(?:${CLOCK})?|([12]\d{9})(?:\d{3})?)(?!\d)`,
  "g",
);

/**
 * The last time in a path. A date alone resolves to the moment of that day nearest to `writtenAt`.
 */
export function parseNameTime(path: string, writtenAt: Date): Date | null {
  const match = [...path.matchAll(TIME)].at(-1);
  if (match === undefined) return null;
  const [, year, month, day, hour, minute = "00", second = "00", zone = "", epoch] = match;
  const startMs =
    epoch === undefined
      ? Date.parse(`${year}-${month}-${day}T${hour ?? "00"}:${minute}:${second}${zone}`)
      : Number(epoch) * 1000;
  // A number that would be in the future is not a timestamp.
  if (!(startMs < wallNow().getTime() + DAY_MS)) return null;
  const spanMs = epoch === undefined && hour === undefined ? DAY_MS - 1 : 0;
  return new Date(Math.min(Math.max(writtenAt.getTime(), startMs), startMs + spanMs));
}

const ENDINGS = /(\.([a-z][a-z0-9]{0,7}|7z))+$/i;
/** Words that jobs use to rotate their files. */
const ROTATION =
  /(?<![a-z])(hourly|daily|weekly|monthly|yearly|latest|last|current|newest|(mon|tues?|wed(nes)?|thu(rs)?|fri|sat(ur)?|sun)(day)?)(?![a-z])/gi;

/**
 * A path without its time and extensions. If it has no time, its numbers are treated as run
 * counters and dropped.
 */
export function seriesName(path: string): string {
  const timeless = path.replace(TIME, "");
  return (timeless === path ? path.replace(/\d+/g, "") : timeless)
    .replace(ENDINGS, "")
    .replace(ROTATION, "")
    .split(/[-_./ ]+/)
    .filter((word) => word !== "")
    .join("-");
}
