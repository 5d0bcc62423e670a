// A lock that the kernel releases when its process dies. Unlike a pid, it works across containers that share the folder. Node has no flock(2), so
// flock(1) locks an inherited descriptor, and the lock stays with this process's copy.
import { spawnSync } from "node:child_process";
import { closeSync, existsSync, fstatSync, openSync, rmSync, statSync } from "node:fs";
import { isAlive, processStartTime } from "../process-identity.ts";

const RETRY_MS = 10;

/**
 * Locks `file` until disposed; null if another process holds it. Succeeds without a lock if the system doesn't support them, so callers also check
 * the pid. Retries because `isLocked` briefly holds the file.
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
          // On a second call, the descriptor may belong to another file.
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

/** Whether a live process holds `file`. */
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

/** Whether a process is alive in any container. /proc is checked first, because a killed process keeps its lock until its last thread exits. */
export function isAliveAnywhere({ pid, startTime }: { readonly pid: number; readonly startTime: string }, lockFile: string): boolean {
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
