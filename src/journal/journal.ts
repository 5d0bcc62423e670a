// The append-only journal: one JSON object per line, each with the SHA-256 of the previous line. It
// is written before every action, so writes are synchronous and a durable line is on disk when
// `append` returns.

import { AsyncLocalStorage } from "node:async_hooks";
import {
  closeSync,
  existsSync,
  fsyncSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readFileSync,
  readSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { createError, FiredrillError } from "../core/errors.ts";
import type { EventBody, RunEvent } from "../core/records/event.ts";
import { upgradeEvent } from "../stored/events.ts";
import { type Message, say } from "../text/say.ts";
import { monoMs, wallNow } from "../util/clock.ts";
import { sha256 } from "../util/digest.ts";
import { fsyncFolder, writeFileAtomic } from "../util/files/atomic-file.ts";
import { makeFolder } from "../util/files/make-folder.ts";
import { isObject, parseJson } from "../util/json.ts";
import { randomHex } from "../util/random.ts";
import { redactDeep } from "../util/redact.ts";

export const CHAIN_START: string = "0".repeat(64);
/** Disk space reserved so that an undo can still be journaled when the disk is full. */
const RESERVE_BYTES = 256 * 1024;

/**
 * Events whose loss in a power cut would hide what was done. Other events are synced with the next
 * of these.
 */
const DURABLE: ReadonlySet<EventBody["type"]> = new Set<EventBody["type"]>([
  "run.started",
  "plan.resolved",
  "approval.used",
  "step.intent",
  "step.injected",
  "step.undone",
  "step.settled",
  "step.reopened",
  "step.turned",
  "step.cleaned",
  "change.rollback",
  "deadman.armed",
  "deadman.lapsed",
  "aborted",
  "recover.started",
  "run.finished",
  "run.sealed",
]);

export function isDurable({ type }: Pick<EventBody, "type">): boolean {
  return DURABLE.has(type);
}

export interface Journal {
  readonly file: string;
  /**
   * Writes one event; durable ones are on disk when this returns. Throws JOURNAL_UNWRITABLE on
   * failure.
   */
  readonly append: (body: EventBody) => RunEvent;
  /** Monotonic time that counts as 0. */
  readonly anchorMs: number;
  /** Milliseconds since the run's start. */
  readonly nowMs: () => number;
  /** Digest of the last line. */
  readonly head: () => string;
  readonly count: () => number;
  /**
   * Whether the disk filled up and the reserve was released. If so, undo and end the run, writing
   * nothing else.
   */
  readonly diskFull: () => boolean;
  readonly close: () => void;
}

interface JournalState {
  readonly file: string;
  readonly anchorMs: number;
  readonly seq: number;
  readonly head: string;
  readonly size: number;
}

/**
 * Starts a new journal in an existing or new folder. `anchorMs` is the monotonic time that counts
 * as 0.
 */
export function createJournal(
  file: string,
  anchorMs: number,
  onEvent: (event: RunEvent) => void,
): Journal {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  try {
    writeFileSync(reserveFile(file), Buffer.alloc(RESERVE_BYTES, 0x2e), { mode: 0o600 });
  } catch (error) {
    rmSync(reserveFile(file), { force: true });
    throw unwritableError(file, error);
  }
  return open({ file, anchorMs, seq: 0, head: CHAIN_START, size: 0 }, "ax+", onEvent);
}

/** Continues an intact journal that another process left. salvage.ts handles a damaged one. */
export function continueJournal(
  file: string,
  anchorMs: number,
  onEvent: (event: RunEvent) => void,
): Journal {
  const { events, head, problem } = readJournal(file);
  if (problem !== null)
    throw createError("JOURNAL_DAMAGED", say`the journal is damaged or incomplete: ${problem}`);
  const { size } = statSync(file);
  return open({ file, anchorMs, seq: events.length, head, size }, "r+", onEvent);
}

/**
 * Recreates the file from the open handle if a CI job wiped the workspace mid-run. Returns the
 * handle to use from now on.
 */
function restoreIfDeleted(handle: number, file: string, size: number): number {
  if (existsSync(file)) return handle;
  try {
    const lines = Buffer.alloc(size);
    if (readSync(handle, lines, 0, size, 0) < size) return handle;
    makeFolder(dirname(file), 0o700);
    writeFileAtomic(file, lines);
    const restored = openSync(file, "r+");
    closeSync(handle);
    return restored;
  } catch {
    // The undo must continue even without the file.
    return handle;
  }
}

function reserveFile(file: string): string {
  return join(dirname(file), ".reserve");
}

function open(
  start: JournalState,
  flags: "ax+" | "r+",
  onEvent: (event: RunEvent) => void,
): Journal {
  let handle: number;
  try {
    handle = openSync(start.file, flags, 0o600);
    fsyncFolder(dirname(start.file));
  } catch (error) {
    throw unwritableError(start.file, error);
  }
  let { seq, head, size } = start;
  let full = false;
  // Signals and threads call back from outside the command, which knows the secrets.
  const mask = AsyncLocalStorage.bind(redactDeep<EventBody>);
  const nowMs = (): number => round(monoMs() - start.anchorMs);
  const write = (line: Buffer): void => {
    for (let done = 0; done < line.length;)
      done += writeSync(handle, line, done, line.length - done, size + done);
  };
  return {
    file: start.file,
    anchorMs: start.anchorMs,
    nowMs,
    head: () => head,
    count: () => seq,
    diskFull: () => full,
    append: (body) => {
      // The scan for leftovers is the last event before the run is judged from this file.
      if (DURABLE.has(body.type) || body.type === "residue.scanned")
        handle = restoreIfDeleted(handle, start.file, size);
      const event: RunEvent = {
        seq,
        ts: wallNow().toISOString(),
        atMs: nowMs(),
        prev: head,
        salt: randomHex(8),
        ...mask(body),
      };
      const text = JSON.stringify(event);
      const line = Buffer.from(`${text}\n`);
      try {
        write(line);
        if (DURABLE.has(body.type)) fsyncSync(handle);
      } catch (error) {
        // A half-written line would break the chain for everything after it.
        ftruncateSync(handle, size);
        if (full || !existsSync(reserveFile(start.file))) throw unwritableError(start.file, error);
        full = true;
        rmSync(reserveFile(start.file), { force: true });
        try {
          write(line);
          fsyncSync(handle);
        } catch (again) {
          ftruncateSync(handle, size);
          throw unwritableError(start.file, again);
        }
      }
      seq += 1;
      size += line.length;
      head = sha256(text);
      onEvent(event);
      return event;
    },
    close: () => {
      fsyncSync(handle);
      closeSync(handle);
      rmSync(reserveFile(start.file), { force: true });
    },
  };
}

function unwritableError(file: string, cause: unknown): FiredrillError {
  const why = cause instanceof Error ? cause.message : String(cause);
  return createError(
    "JOURNAL_UNWRITABLE",
    say`the journal "${file}" cannot be written: ${why}`,
    say`free some space or choose another folder with --reports; no fault is injected until the journal can be written`,
    cause,
  );
}

function round(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

export interface JournalRead<Event = RunEvent> {
  readonly events: readonly Event[];
  /** Digest of the last valid line. */
  readonly head: string;
  /** The first problem found, with its line number; null if the chain is intact. */
  readonly problem: Message | null;
  /** The last line is `run.sealed` and counts the lines before it. */
  readonly sealed: boolean;
}

/**
 * Reads a journal up to the first break in its chain, which is reported. Bad content never throws.
 */
export function readJournal<Event = RunEvent>(file: string): JournalRead<Event> {
  let bytes: Buffer;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    throw createError(
      "RUN_UNKNOWN",
      say`no journal at "${file}"`,
      say`pass the path of a run folder under reports/`,
      error,
    );
  }
  const events: RunEvent[] = [];
  let head = CHAIN_START;
  let offset = 0;
  let problem: Message | null = null;
  while (offset < bytes.length) {
    const end = bytes.indexOf(0x0a, offset);
    if (end < 0) {
      problem = say`line ${events.length + 1} is half-written`;
      break;
    }
    const text = bytes.toString("utf8", offset, end);
    const event = parseJson(text);
    if (!isObject(event) || typeof event["type"] !== "string") {
      problem = say`line ${events.length + 1} is not an event`;
      break;
    }
    if (event["seq"] !== events.length || event["prev"] !== head) {
      problem = say`line ${events.length + 1} breaks the journal's hash chain`;
      break;
    }
    events.push(upgradeEvent(event as unknown as RunEvent));
    head = sha256(text);
    offset = end + 1;
  }
  const last = events.at(-1);
  const sealed =
    problem === null && last?.type === "run.sealed" && last.data.events === events.length - 1;
  return { events: events as unknown as readonly Event[], head, problem, sealed };
}
