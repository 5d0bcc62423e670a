// State of running drills in Firedrill's home: a file per open run, a lock per cluster and a stop
// request per run.

import {
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  unlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { createError, type FiredrillError } from "../core/errors.ts";
import { listClusters } from "../core/sites/sites.ts";
import type { Target } from "../core/target/target.ts";
import { say } from "../text/say.ts";
import { writeFileAtomic } from "../util/files/atomic-file.ts";
import { isLocked, takeLock } from "../util/files/kernel-lock.ts";
import { LockUnsupportedError } from "../util/files/lock-error.ts";
import { isObject, parseJson } from "../util/json.ts";
import { bootId, isAlive, processStartTime, UNKNOWN_BOOT } from "../util/process-identity.ts";
import { randomHex } from "../util/random.ts";

export interface Holder {
  readonly run: string;
  readonly pid: number;
  readonly startTime: string;
  readonly bootId: string;
}

/** The clusters of a run on several. Its observer adds what `recover` needs to read them. */
export interface KeptSites {
  readonly fingerprints: readonly string[];
}

/** A run that has begun and not been closed. `recover` and `stop` find runs by this entry. */
export interface ActiveRun extends Holder {
  readonly journal: string;
  /** Absent if this machine has no copy, as for a run from another machine. */
  readonly journalCopy?: string;
  readonly playbook: string;
  /** An exercise holds the cluster between its runs, and has nothing of its own to undo. */
  readonly isExercise?: true;
  readonly isBlind?: boolean | undefined;
  /** The id in the labels of a probing pod that the run shares with others of its command. */
  readonly podOwner?: string | undefined;
  readonly sites?: KeptSites;
  readonly target: {
    readonly type: string;
    readonly name: string;
    readonly fingerprint: string;
    readonly throwAway: boolean;
  };
}

/**
 * A run's id as people may see it. An id contains the playbook's name, so a blind run goes by the
 * random end of it. Commands accept that too.
 */
export function shownId({ run, isBlind }: Pick<ActiveRun, "run" | "isBlind">): string {
  return isBlind === true ? run.slice(run.lastIndexOf("-") + 1) : run;
}

/** This process as the holder of `run`. */
export function thisProcess(run: string): Holder {
  return {
    run,
    pid: process.pid,
    startTime: processStartTime(process.pid) ?? "",
    bootId: bootId(),
  };
}

/**
 * Whether the runner is alive, in any container. A `recover` that holds the lock in the run's name
 * doesn't count.
 */
export function isRunnerAlive(home: string, run: ActiveRun): boolean {
  if (isVisible(run)) return true;
  const holder = lockHolder(home, run.target.fingerprint);
  return (
    (holder?.run === run.run || run.isExercise === true) &&
    holder?.pid === run.pid &&
    holder.startTime === run.startTime
  );
}

/** Whether the process is among the pids that we see. */
export function isVisible(holder: Holder): boolean {
  const boot = bootId();
  const mayBeThisBoot = holder.bootId === boot || [holder.bootId, boot].includes(UNKNOWN_BOOT);
  return mayBeThisBoot && isAlive(holder.pid, holder.startTime);
}

/** Durably records an open run before it touches anything. */
export function openActive(home: string, run: ActiveRun): void {
  writeFileAtomic(join(home, "active", `${run.run}.json`), `${JSON.stringify(run)}\n`);
}

/** Forgets a run that is closed or recovered. */
export function closeActive(home: string, run: string): void {
  for (const ending of ["json", "copy", "stop", "undo", "pods", "working", "inbox"])
    rmSync(join(home, "active", `${run}.${ending}`), { force: true, recursive: true });
}

export function journalCopyFile(home: string, run: string): string {
  return join(home, "active", `${run}.copy`);
}

export function inboxFolder(home: string, run: string): string {
  return join(home, "active", `${run}.inbox`);
}

export function probingPodsFile(home: string, run: string): string {
  return join(home, "active", `${run}.pods`);
}

export function workingFile(home: string, run: string): string {
  return join(home, "active", `${run}.working`);
}

export function exactUndoFile(home: string, run: string): string {
  return join(home, "active", `${run}.undo`);
}

/**
 * Runs begun and not closed, oldest first; exercises come last, so that faults are undone before
 * them.
 */
export function listActive(home: string): readonly ActiveRun[] {
  const folder = join(home, "active");
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((name) => name.endsWith(".json"))
    .toSorted()
    .flatMap((name) => {
      const value = parseJson(readFileSync(join(folder, name), "utf8"));
      return isObject(value) &&
        typeof value["run"] === "string" &&
        typeof value["journal"] === "string"
        ? [value as unknown as ActiveRun]
        : [];
    })
    .toSorted((a, b) => Number(a.isExercise === true) - Number(b.isExercise === true));
}

/** Asks a running drill to stop and undo; it polls four times a second. */
export function requestStop(home: string, run: string, reason: string): void {
  writeFileAtomic(join(home, "active", `${run}.stop`), `${reason}\n`);
}

/** The reason given to `requestStop`, or null. */
export function stopRequested(home: string, run: string): string | null {
  const file = join(home, "active", `${run}.stop`);
  return existsSync(file) ? readFileSync(file, "utf8").trim() : null;
}

export interface Lock extends Disposable {
  readonly file: string;
}

/**
 * Allows one run per cluster on this machine, taking over a dead holder's lock. Throws LOCKED
 * naming the holder.
 */
export function lockCluster(home: string, fingerprint: string, holder: Holder): Lock {
  const { file, kernel } = lockFiles(home, fingerprint);
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const held = takeLockIfSupported(kernel);
  if (held === null) throw inUseError(readHolder(file));
  try {
    writeHolder(file, holder);
  } catch (error) {
    held[Symbol.dispose]();
    throw error;
  }
  return {
    file,
    [Symbol.dispose]: () => {
      using _held = held;
      rmSync(file, { force: true });
    },
  };
}

/** Locks a target and, in a fixed order, its sites. */
export function lockTarget(home: string, target: Target, holder: Holder): Disposable {
  const locks: Lock[] = [];
  const release = (): void => {
    for (const lock of locks) lock[Symbol.dispose]();
  };
  try {
    for (const fingerprint of new Set(
      [target, ...listClusters(target)].map((each) => each.fingerprint).toSorted(),
    ))
      locks.push(lockCluster(home, fingerprint, holder));
  } catch (error) {
    release();
    throw error;
  }
  return { [Symbol.dispose]: release };
}

/**
 * `recover` must undo even without kernel locks. The holder's file then excludes other processes by
 * itself.
 */
function takeLockIfSupported(file: string): Disposable | null {
  try {
    return takeLock(file);
  } catch (error) {
    if (error instanceof LockUnsupportedError) return { [Symbol.dispose]: () => undefined };
    throw error;
  }
}

/** `file` names the holder. */
function lockFiles(
  home: string,
  fingerprint: string,
): { readonly file: string; readonly kernel: string } {
  const base = join(home, "locks", fingerprint.slice(0, 32));
  return { file: `${base}.lock`, kernel: `${base}.kernel.lock` };
}

function inUseError(holder: Holder | null): FiredrillError {
  if (holder === null)
    return createError(
      "LOCKED",
      say`another run is starting on this cluster`,
      say`see: firedrill status`,
    );
  const { run, pid } = holder;
  return createError(
    "LOCKED",
    say`run "${run}" (pid ${String(pid)}) is using this cluster`,
    say`wait for that run to finish, or end it with: firedrill stop ${run}`,
  );
}

function writeHolder(file: string, holder: Holder): void {
  const mine = `${file}.${randomHex(4)}`;
  writeFileSync(mine, JSON.stringify(holder), { mode: 0o600 });
  try {
    for (let attempt = 0; ; attempt++) {
      try {
        // link(2) fails when the name exists: the one atomic test-and-set every file system has.
        linkSync(mine, file);
        return;
      } catch (error) {
        if (!isErrno(error, "EEXIST") || attempt > 3) throw error;
        const other = readHolder(file);
        if (other !== null && isVisible(other)) throw inUseError(other);
        rmSync(file, { force: true });
      }
    }
  } finally {
    unlinkSync(mine);
  }
}

/** The cluster's current lock holder; null if there is none or it is dead. */
export function lockHolder(home: string, fingerprint: string): Holder | null {
  const { file, kernel } = lockFiles(home, fingerprint);
  const holder = readHolder(file);
  return holder !== null && (isVisible(holder) || isLocked(kernel)) ? holder : null;
}

function readHolder(file: string): Holder | null {
  if (!existsSync(file)) return null;
  const value = parseJson(readFileSync(file, "utf8"));
  return isObject(value) && typeof value["pid"] === "number" && typeof value["run"] === "string"
    ? (value as unknown as Holder)
    : null;
}

function isErrno(error: unknown, code: string): boolean {
  return error instanceof Error && (error as NodeJS.ErrnoException).code === code;
}
