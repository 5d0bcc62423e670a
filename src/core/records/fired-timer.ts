// Finds when an auto-undo timer undid a fault.
import type { RunEvent } from "./event.ts";

type Note = Extract<RunEvent, { type: "note" }>["data"];

/** The latest time in a timer's detail, because one timer can be armed on several nodes. */
export function firingTime(detail: string): string | null {
  const times = (detail.match(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g) ?? [])
    .map(Date.parse)
    .filter(Number.isFinite);
  return times.length === 0 ? null : new Date(Math.max(...times)).toISOString();
}

/** When the timer of the step with this name fired. Null unless it did all of its work. */
export function undoneByTimerAt(notes: readonly Note[], stepName: string): string | null {
  const undos = notes.map((note) => note.undoneByTimer);
  return undos.find((undo) => undo?.name === stepName)?.at ?? null;
}
