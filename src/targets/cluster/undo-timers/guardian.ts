// Starts, lists and stops guardians. A guardian is a process on the runner's machine that outlives
// the runner, and undoes what no node can alone: power, commands, and ordered steps across nodes.
// It reads the undo from a record file, and fires when it is due or when its runner exits.

import { spawn } from "node:child_process";
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { execPath } from "node:process";
import { z } from "zod";
import { createError } from "../../../core/errors.ts";
import { opsSchema } from "../../../core/operations/index.ts";
import type { UndoTimer, UndoTimerState } from "../../../core/target/target.ts";
import { type Message, say, type Text } from "../../../text/say.ts";
import { deadline, wallNow } from "../../../util/clock.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import { isAliveAnywhere } from "../../../util/files/kernel-lock.ts";
import { parseJson } from "../../../util/json.ts";
import { poll } from "../../../util/poll.ts";
import { ownProcess, type ProcessId } from "../../../util/process-end.ts";
import { isAlive, signalExactly } from "../../../util/process-identity.ts";
import { timerUnitName } from "./on-node.ts";

/** A guardian's Node.js entry point, and the arguments that precede its record's path. */
export interface GuardianLaunch {
  /** An absolute path. */
  readonly entry: string;
  readonly args: readonly string[];
}

const processSchema = z.strictObject({ pid: z.number().int().positive(), startTime: z.string() });
const recordSchema = z.strictObject({
  id: z.string().min(1),
  afterMs: z
    .number()
    .min(0)
    .max(2 ** 31 - 1),
  ops: opsSchema,
  state: z.enum(["armed", "fired", "failed"]),
  detail: z.string(),
  /** Wall clock time in ISO 8601, for display. */
  armedAt: z.string(),
  firedAt: z.string().nullable(),
  /** The guardian process; null until it has registered. */
  holder: processSchema.nullable(),
});
export type GuardianRecord = z.output<typeof recordSchema>;

/** Allows for loading from a cold disk on a busy machine. */
const READY_BUDGET_MS = 30_000;
/** Wait for a firing guardian, whose operations each have their own timeout. */
const END_BUDGET_MS = 600_000;

/** Reads a guardian's record; null if it is missing or damaged. */
export function readGuardian(file: string): GuardianRecord | null {
  if (!existsSync(file)) return null;
  const parsed = recordSchema.safeParse(parseJson(readFileSync(file, "utf8")));
  return parsed.success ? parsed.data : null;
}

export function writeGuardian(file: string, record: GuardianRecord): void {
  writeFileAtomic(file, `${JSON.stringify(record)}\n`);
}

/** Lock file that proves a guardian is alive to containers that can't see its pid. */
export function guardianLock(
  file: string,
  { pid, startTime }: NonNullable<GuardianRecord["holder"]>,
): string {
  return `${file}.${pid}-${startTime}.lock`;
}

function recordFile(dir: string, id: string): string {
  return join(dir, "dead-men", `${timerUnitName(id)}.json`);
}

/**
 * Starts a guardian in its own session and waits until it has registered. Replaces one with the
 * same id.
 */
export async function armGuardian(
  dir: string,
  launch: GuardianLaunch,
  undoTimer: UndoTimer,
  signal: AbortSignal,
): Promise<void> {
  await disarmGuardian(dir, undoTimer.id, signal);
  const file = recordFile(dir, undoTimer.id);
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const { id, afterMs, ops } = undoTimer;
  writeGuardian(file, {
    id,
    afterMs,
    ops: [...ops],
    state: "armed",
    detail: "",
    armedAt: wallNow().toISOString(),
    firedAt: null,
    holder: null,
  });
  const log = openSync(`${file}.log`, "a", 0o600);
  let ended: Text | null = null;
  try {
    // Not the execa wrapper, which waits for its program: this one must outlive us.
    const child = spawn(execPath, [launch.entry, ...launch.args, file], {
      detached: true,
      stdio: ["ignore", log, log],
    });
    child.once("error", (error) => {
      ended = error.message;
    });
    child.once("exit", (code, by) => {
      ended = by ?? say`exit code ${code ?? -1}`;
    });
    child.unref();
  } finally {
    closeSync(log);
  }
  using budget = deadline(say`starting the auto-undo process`, READY_BUDGET_MS, signal);
  await poll(
    async () => {
      if ((readGuardian(file)?.holder ?? null) !== null) return true;
      if (ended === null) return undefined;
      const logTail = readFileSync(`${file}.log`, "utf8").trim().split("\n").slice(-3).join(" | ");
      const how: Message = say`the auto-undo process for ${id} exited (${ended})`;
      const what: Message = logTail === "" ? how : say`${how}: ${logTail}`;
      throw createError(
        "TARGET_FAILED_TO_START",
        what,
        say`check this machine's free memory and disk space. Firedrill won't inject a fault until the auto-undo timer is running`,
      );
    },
    { everyMs: 20, signal: budget.signal },
  );
}

/**
 * Makes the guardian of `id`, if any, fire as soon as this process exits. This process started it,
 * so it can see the pid.
 */
export function tieGuardian(dir: string, id: string): void {
  const file = recordFile(dir, id);
  if (existsSync(file)) writeFileAtomic(runnerFile(file), JSON.stringify(ownProcess()));
}

/** The process that a guardian is tied to; null while it has only its deadline. */
export function readRunner(file: string): ProcessId | null {
  try {
    return processSchema.parse(parseJson(readFileSync(runnerFile(file), "utf8")));
  } catch {
    return null;
  }
}

/** A separate file, so that the runner never overwrites what the guardian writes to its record. */
function runnerFile(file: string): string {
  return `${file}.runner`;
}

/**
 * Stops a guardian and deletes its record, waiting if it is firing. Returns null if there is none,
 * false if it had fired.
 */
export async function disarmGuardian(
  dir: string,
  id: string,
  signal: AbortSignal,
): Promise<boolean | null> {
  const file = recordFile(dir, id);
  const holder = readGuardian(file)?.holder ?? null;
  rmSync(runnerFile(file), { force: true });
  if (!existsSync(file)) return null;
  if (holder !== null && signalExactly(holder.pid, holder.startTime, "SIGTERM")) {
    using budget = deadline(say`stopping the auto-undo process for ${id}`, END_BUDGET_MS, signal);
    await poll(async () => (isAlive(holder.pid, holder.startTime) ? undefined : true), {
      everyMs: 20,
      signal: budget.signal,
    });
  }
  const hadFired = (readGuardian(file)?.firedAt ?? null) !== null;
  for (const path of [file, `${file}.log`]) rmSync(path, { force: true });
  if (holder !== null) rmSync(guardianLock(file, holder), { force: true });
  return !hadFired;
}

/** Stops all guardians of a target that is being destroyed, which makes their undos moot. */
export function endGuardians(dir: string): void {
  for (const file of listRecordFiles(dir)) {
    const holder = readGuardian(file)?.holder ?? null;
    if (holder !== null) signalExactly(holder.pid, holder.startTime, "SIGTERM");
  }
}

function listRecordFiles(dir: string): readonly string[] {
  const folder = join(dir, "dead-men");
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((name) => name.endsWith(".json"))
    .map((name) => join(folder, name));
}

/**
 * Lists all guardians. One whose process died before firing is reported as failed, since its undo
 * will never run.
 */
export function listGuardians(dir: string): readonly UndoTimerState[] {
  return listRecordFiles(dir).flatMap((file): readonly UndoTimerState[] => {
    const record = readGuardian(file);
    // A guardian lists only the others.
    if (
      record === null ||
      (record.holder?.pid === process.pid && isAlive(process.pid, record.holder.startTime))
    )
      return [];
    const { id, afterMs, ops, state, detail, holder, firedAt } = record;
    const held = holder !== null && isAliveAnywhere(holder, guardianLock(file, holder));
    if (state !== "armed") return [{ id, afterMs, ops, state, detail }];
    if (held)
      return [{ id, afterMs, ops, state: firedAt === null ? "armed" : "firing", detail: "" }];
    return [
      {
        id,
        afterMs,
        ops,
        state: "failed",
        detail: "the auto-undo process has ended, possibly because this machine restarted",
      },
    ];
  });
}
