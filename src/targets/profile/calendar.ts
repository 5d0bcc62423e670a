// Finds the events of an iCalendar text (RFC 5545) that overlap a time span. The only importer of
// ical.js.

import ICAL from "ical.js";
import { createError, FiredrillError } from "../../core/errors.ts";
import type { FreezeWindow } from "../../core/records/approval.ts";
import { say } from "../../text/say.ts";

/** Daily for 27 years. Anything that repeats more often is not a freeze. */
const MAX_REPETITIONS = 10_000;
const TIMES: ReadonlySet<string> = new Set([
  "dtstart",
  "dtend",
  "recurrence-id",
  "exdate",
  "rdate",
]);

/**
 * Lists the events as freeze windows. All-day events and times without a zone use the calendar's
 * time zone. `file` is for messages. Throws USAGE for an invalid calendar.
 */
export function eventsBetween(
  text: string,
  file: string,
  from: Date,
  until: Date,
): readonly FreezeWindow[] {
  return parseCalendars(text, file)
    .flatMap((calendar) => {
      const events = calendar.getAllSubcomponents("vevent");
      const exceptions = Map.groupBy(
        events.filter((event) => event.hasProperty("recurrence-id")),
        eventUid,
      );
      const reading = { file, until, dateOf: createDateReader(calendar, file) };
      return events
        .filter((event) => !isCancelled(event))
        .flatMap((event) => eventWindows(event, exceptions.get(eventUid(event)) ?? [], reading));
    })
    .filter((window) => window.from < until && window.until > from);
}

interface Reading {
  readonly file: string;
  readonly until: Date;
  readonly dateOf: (time: ICAL.Time) => Date;
}

const eventUid = (event: ICAL.Component): string =>
  String(event.getFirstPropertyValue("uid") ?? "");
const isCancelled = (event: ICAL.Component): boolean =>
  String(event.getFirstPropertyValue("status") ?? "").toUpperCase() === "CANCELLED";

/**
 * Interprets times without a zone in the calendar's named zone, else in the only zone that it
 * defines, else in this machine's.
 */
function createDateReader(calendar: ICAL.Component, file: string): Reading["dateOf"] {
  const described = calendar
    .getAllSubcomponents("vtimezone")
    .map((zone) => String(zone.getFirstPropertyValue("tzid")));
  const name = String(
    calendar.getFirstPropertyValue("x-wr-timezone") ?? (described.length === 1 ? described[0] : ""),
  ).trim();
  let format: Intl.DateTimeFormat | undefined;
  return (time) => {
    if (name === "" || (!time.isDate && time.zone !== ICAL.Timezone.localTimezone))
      return time.toJSDate();
    const { year, month, day, hour, minute, second } = time;
    if (described.includes(name))
      return new ICAL.Time(
        { year, month, day, hour, minute, second, isDate: false },
        calendar.getTimeZoneByID(name),
      ).toJSDate();
    format ??= offsetFormat(name, file);
    const wallMs = Date.UTC(year, month - 1, day, hour, minute, second);
    // Computed twice, because daylight saving time may change between the first guess and the
    // instant.
    return new Date(wallMs - offsetMs(format, wallMs - offsetMs(format, wallMs)));
  };
}

function offsetFormat(timeZone: string, file: string): Intl.DateTimeFormat {
  try {
    return new Intl.DateTimeFormat("en-US", { timeZone, timeZoneName: "longOffset" });
  } catch {
    throw unknownZone(timeZone, file);
  }
}

function offsetMs(format: Intl.DateTimeFormat, atMs: number): number {
  const [, sign, hours = 0, minutes = 0] = /GMT([+-])(\d+):(\d+)/.exec(format.format(atMs)) ?? [];
  return (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

function eventWindows(
  component: ICAL.Component,
  exceptions: readonly ICAL.Component[],
  reading: Reading,
): readonly FreezeWindow[] {
  const { file } = reading;
  try {
    refuseUnknownZone(component, file);
    // By default, ical.js applies the exceptions of every series to each one.
    const event = new ICAL.Event(component, {
      exceptions: component.hasProperty("recurrence-id") ? [] : [...exceptions],
    });
    const reason = event.summary || "freeze";
    return eventSpans(event, reading).map((span) => ({ ...span, reason }));
  } catch (error) {
    if (error instanceof FiredrillError) throw error;
    const name = String(component.getFirstPropertyValue("summary") ?? "");
    throw createError(
      "USAGE",
      say`the event "${name}" in the calendar "${file}" has no valid start or end time`,
      say`give the event a start and an end, or remove it`,
      error,
    );
  }
}

function parseCalendars(text: string, file: string): readonly ICAL.Component[] {
  let parsed: unknown;
  try {
    parsed = ICAL.parse(text);
  } catch (error) {
    throw invalidCalendar(file, error);
  }
  // One calendar, or a list of them.
  const all = (
    Array.isArray(parsed) && typeof parsed[0] === "string" ? [parsed] : parsed
  ) as readonly unknown[][];
  const calendars = all
    .map((each) => new ICAL.Component(each))
    .filter(({ name }) => name === "vcalendar");
  if (calendars.length === 0) throw invalidCalendar(file);
  return calendars;
}

function invalidCalendar(file: string, cause?: unknown): FiredrillError {
  return createError(
    "USAGE",
    say`"${file}" is not a calendar`,
    say`export the calendar as an iCalendar (.ics) file, which begins with BEGIN:VCALENDAR`,
    cause,
  );
}

/**
 * An exception to a recurring event is also handled as its own event, since it may have moved
 * outside the expanded range.
 */
function eventSpans(
  event: ICAL.Event,
  { file, until, dateOf }: Reading,
): readonly Omit<FreezeWindow, "reason">[] {
  if (!event.isRecurring())
    return [{ from: dateOf(event.startDate), until: dateOf(event.endDate) }];
  const spans: Omit<FreezeWindow, "reason">[] = [];
  let count = 0;
  const repetitions = event.iterator();
  for (let next = repetitions.next(); next && dateOf(next) < until; next = repetitions.next()) {
    const { startDate, endDate, item } = event.getOccurrenceDetails(next);
    if (!isCancelled(item.component))
      spans.push({ from: dateOf(startDate), until: dateOf(endDate) });
    count += 1;
    if (count > MAX_REPETITIONS) {
      const what = say`"${event.summary}" in the calendar "${file}" repeats more than ${MAX_REPETITIONS} times`;
      throw createError(
        "USAGE",
        what,
        say`give the event a later start date, or make it repeat less often`,
      );
    }
  }
  return spans;
}

/** An unknown zone would silently be treated as this machine's. */
function refuseUnknownZone(event: ICAL.Component, file: string): void {
  const zones = event
    .getAllProperties()
    .flatMap((property) => (TIMES.has(property.name) ? [property.getFirstParameter("tzid")] : []));
  const unknown = zones.find(
    (zone) => zone !== undefined && zone !== "" && event.getTimeZoneByID(zone) === null,
  );
  if (unknown !== undefined) throw unknownZone(unknown, file);
}

function unknownZone(zone: string, file: string): FiredrillError {
  return createError(
    "USAGE",
    say`the calendar "${file}" uses the time zone "${zone}" without defining it`,
    say`export the calendar with its time zones (VTIMEZONE), or give times in UTC`,
  );
}
