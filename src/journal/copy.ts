// A second copy of an open run's journal, without raw measurements, in Firedrill's home. Each line
// starts with its own digest, because the copy has gaps in the chain.

import { appendFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { isRawMeasurement, type RunEvent } from "../core/records/event.ts";
import { sha256 } from "../util/digest.ts";
import { writeFileAtomic } from "../util/files/atomic-file.ts";
import { isDurable } from "./journal.ts";

export interface JournalCopy {
  readonly events: readonly RunEvent[];
  /** It begins with the run, and none of its whole lines is damaged. */
  readonly isIntact: boolean;
}

function renderLine(event: RunEvent): string {
  if (isRawMeasurement(event)) return "";
  const text = JSON.stringify(event);
  return `${sha256(text)} ${text}\n`;
}

/** Adds an event. A copy that misses one is deleted, since it would hide a step. */
export function appendToCopy(file: string, event: RunEvent): void {
  if (isRawMeasurement(event)) return;
  try {
    appendFileSync(file, renderLine(event), { mode: 0o600, flush: isDurable(event) });
  } catch {
    removeCopy(file);
  }
}

/** Replaces the copy, or deletes it if there are no events or they can't be written. */
export function replaceCopy(file: string, events: readonly RunEvent[] | null): void {
  try {
    if (events === null) removeCopy(file);
    else writeFileAtomic(file, events.map(renderLine).join(""));
  } catch {
    removeCopy(file);
  }
}

function removeCopy(file: string): void {
  try {
    rmSync(file, { force: true });
  } catch {
    // The undo must go on, and a reader notices a copy that is behind its journal.
  }
}

export function readCopy(file: string | undefined): JournalCopy {
  const text = file !== undefined && existsSync(file) ? readFileSync(file, "utf8") : "";
  const lines = text.split("\n").slice(0, -1);
  const events = lines.flatMap((line) =>
    sha256(line.slice(65)) === line.slice(0, 64) ? [JSON.parse(line.slice(65)) as RunEvent] : [],
  );
  return { events, isIntact: events.length === lines.length && events[0]?.seq === 0 };
}
