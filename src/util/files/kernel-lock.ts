// A lock that the kernel drops when its process dies. Unlike a pid, it means the same in every container that shares the folder.
// Node has no flock(2), so flock(1) locks a descriptor that it inherits; the lock stays with our copy of it.
import { spawnSync } from "node:child_process";
import { closeSync, existsSync, fstatSync, openSync, rmSync, statSync } from "node:fs";
import { isAlive, processStartTime } from "../process-identity.ts";

const RETRY_MS = 10;

/**
 * Holds `file` until it is disposed of; null while another process does. Where the machine or the file system has no such locks it succeeds without
 * one, so callers check the pid as well. It tries several times because `isLocked` holds the file for a moment.
 */
export function takeLock(file: string, attempts = 20): Disposable | null {
  for (let attempt = 0; attempt < attempts; attempt++) {
    const handle = openSync(file, "a+", 0o600);
    // Its last holder may have removed the file since we opened it.
    const isCurrent = (): boolean => statSync(file, { throwIfNoEntry: false })?.ino === fstatSync(handle).ino;
    if (flock(handle, "-x") !== "busy" && isCurrent()) {
      let held = true;
      return {
        [Symbol.dispose]: () => {
          // After the first time, the handle may be another file's.
          if (!held) return;
          held = false;
          if (isCurrent()) rmSync(file, { force: true });
          closeSync(handle);
        },
      };
    }
    closeSync(handle);
    blockBriefly();
  }
  return null;
}

/** Whether a living process holds `file`. */
export function isLocked(file: string): boolean {
  let handle: number;
  try {
    handle = openSync(file, "r");
  } catch {
    return false;
  }
  try {
    return flock(handle, "-s") === "busy";
  } finally {
    closeSync(handle);
  }
}

/** Whether a process lives, in whichever container. /proc comes first: a killed process keeps its lock until its last thread has ended. */
export function livesAnywhere({ pid, startTime }: { readonly pid: number; readonly startTime: string }, lockFile: string): boolean {
  return processStartTime(pid) === startTime ? isAlive(pid, startTime) : isLocked(lockFile);
}

/** The pause between two attempts at a lock. */
export function blockBriefly(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
}

function flock(handle: number, mode: "-x" | "-s"): "taken" | "busy" | "unsupported" {
  const program = existsSync("/usr/bin/flock") ? "/usr/bin/flock" : "flock";
  const { status, stderr } = spawnSync(program, [mode, "-n", "3"], { stdio: ["ignore", "ignore", "pipe", handle] });
  if (status === 0) return "taken";
  // BusyBox exits with 1 for errors too, and prints those.
  return status === 1 && !stderr.includes("flock:") ? "busy" : "unsupported";
}
