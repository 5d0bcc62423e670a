// Every shot as a line of CSV (RFC 4180), for those who want to calculate themselves. Made line by line: a run may have millions.

import { SAMPLE } from "../../core/probe.ts";
import type { ProbeRow, RunEvent } from "../../core/records/event.ts";
import { clip, plainText } from "../html/escape.ts";

const COLUMNS = ["probe", "type", "endpoint", "shot", "due_ms", "due_utc", "code", "latency_ms"] as const;
const CODE_NAMES: ReadonlyMap<number, string> = new Map(Object.entries(SAMPLE).map(([name, code]) => [code, name]));

/**
 * Header and one line a shot, in the journal's order; each ends with CR LF. `due_ms`: ms since the run's start at which the shot was due;
 * `latency_ms`: from then until the answer or until the failure was known. A shot of a row that no event declared is left out.
 */
export function* csvLines(events: Iterable<RunEvent>): Generator<string> {
  yield line(COLUMNS);
  const rows = new Map<number, ProbeRow>();
  let startMs = Number.NaN;
  for (const event of events) {
    // The first event's own moment is where milliseconds are counted from.
    if (event.type === "run.started") startMs = Date.parse(event.ts) - event.atMs;
    if (event.type === "probes.started") for (const row of event.data.rows) rows.set(row.row, row);
    if (event.type !== "samples") continue;
    const row = rows.get(event.data.row);
    if (row === undefined) continue;
    for (const [n, code, latencyMs] of event.data.shots) {
      const dueMs = row.t0Ms + n * row.everyMs;
      const utc = Number.isFinite(startMs) ? new Date(startMs + dueMs).toISOString() : "";
      const name = CODE_NAMES.get(code) ?? String(code);
      yield line([row.probe, row.type, row.endpoint, String(n), String(Math.round(dueMs * 1000) / 1000), utc, name, String(latencyMs)]);
    }
  }
}

function line(cells: readonly string[]): string {
  return `${cells.map(cell).join(",")}\r\n`;
}

/** Our own numbers, which may be negative, and a probe's lone "-" for "no endpoint" are no formulas. */
const HARMLESS = /^-?[0-9.]*$/;

/** Quoted where RFC 4180 asks for it. A cell that a spreadsheet would take for a formula gets an apostrophe, which it takes for text. */
function cell(value: string): string {
  const plain = clip(plainText(value));
  const inert = /^[\s]*[=+\-@\t\r]/.test(plain) && !HARMLESS.test(plain) ? `'${plain}` : plain;
  return /[",\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}
