// The events of an iCalendar text (RFC 5545) that touch a span of time. Sole importer of ical.js.
import ICAL from "ical.js";
import type { FreezeWindow } from "../../core/approval.ts";
import { errorOf, FiredrillError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";

/** Daily for 27 years; what repeats more often is no freeze. */
const MAX_REPETITIONS = 10_000;
const TIMES: ReadonlySet<string> = new Set(["dtstart", "dtend", "recurrence-id", "exdate", "rdate"]);

/** All-day events, and times without a zone, are in this machine's time zone. `file` is for messages. Throws USAGE for what is not a calendar. */
export function eventsBetween(text: string, file: string, from: Date, until: Date): readonly FreezeWindow[] {
  return calendarsOf(text, file)
    .flatMap((calendar) => calendar.getAllSubcomponents("vevent"))
    .filter((event) => String(event.getFirstPropertyValue("status") ?? "").toUpperCase() !== "CANCELLED")
    .flatMap((event) => windowsOf(event, file, until))
    .filter((window) => window.from < until && window.until > from);
}

function windowsOf(component: ICAL.Component, file: string, until: Date): readonly FreezeWindow[] {
  try {
    refuseUnknownZone(component, file);
    const event = new ICAL.Event(component);
    const reason = event.summary || "freeze";
    return spansOf(event, file, until).map((span) => ({ ...span, reason }));
  } catch (error) {
    if (error instanceof FiredrillError) throw error;
    const name = String(component.getFirstPropertyValue("summary") ?? "");
    throw errorOf(
      "USAGE",
      say`the event "${name}" in the calendar "${file}" has no times that can be read`,
      say`give it a start and an end, or take it out`,
      error,
    );
  }
}

function calendarsOf(text: string, file: string): readonly ICAL.Component[] {
  let parsed: unknown;
  try {
    parsed = ICAL.parse(text);
  } catch (error) {
    throw notOne(file, error);
  }
  // One calendar, or a list of them.
  const all = (Array.isArray(parsed) && typeof parsed[0] === "string" ? [parsed] : parsed) as readonly unknown[][];
  const calendars = all.map((each) => new ICAL.Component(each)).filter(({ name }) => name === "vcalendar");
  if (calendars.length === 0) throw notOne(file);
  return calendars;
}

function notOne(file: string, cause?: unknown): FiredrillError {
  return errorOf("USAGE", say`"${file}" is not a calendar`, say`export it as iCalendar (.ics): it begins with BEGIN:VCALENDAR`, cause);
}

/** An exception to a repeated event is an event of its own here: it may have been moved to where the series would not be looked at. */
function spansOf(event: ICAL.Event, file: string, until: Date): readonly Omit<FreezeWindow, "reason">[] {
  if (!event.isRecurring()) return [{ from: event.startDate.toJSDate(), until: event.endDate.toJSDate() }];
  const spans: Omit<FreezeWindow, "reason">[] = [];
  const repetitions = event.iterator();
  for (let next = repetitions.next(); next && next.toJSDate() < until; next = repetitions.next()) {
    const { startDate, endDate } = event.getOccurrenceDetails(next);
    spans.push({ from: startDate.toJSDate(), until: endDate.toJSDate() });
    if (spans.length > MAX_REPETITIONS) {
      const what = say`"${event.summary}" in the calendar "${file}" repeats more than ${MAX_REPETITIONS} times`;
      throw errorOf("USAGE", what, say`let it begin later, or repeat less often`);
    }
  }
  return spans;
}

/** It would be taken for this machine's. */
function refuseUnknownZone(event: ICAL.Component, file: string): void {
  const zones = event.getAllProperties().flatMap((property) => (TIMES.has(property.name) ? [property.getFirstParameter("tzid")] : []));
  const unknown = zones.find((zone) => zone !== undefined && zone !== "" && event.getTimeZoneByID(zone) === null);
  if (unknown === undefined) return;
  throw errorOf(
    "USAGE",
    say`the calendar "${file}" uses the time zone "${unknown}" without describing it`,
    say`export it with its time zones (VTIMEZONE), or give times in UTC`,
  );
}
