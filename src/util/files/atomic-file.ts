// Writes files so that a crash leaves either the old content or the new.
import { closeSync, fsyncSync, openSync, renameSync, unlinkSync, writeSync } from "node:fs";
import { dirname } from "node:path";
import { makeFolder } from "./make-folder.ts";
import { FileWriteError, systemCode } from "./write-error.ts";

/** Makes the name of a just created or renamed file survive a power cut. */
export function fsyncFolder(folder: string): void {
  const handle = openSync(folder, "r");
  try {
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
}

/**
 * Writes and syncs a temporary file, then renames it into place. Mode defaults to 0600. On a system
 * error it throws FileWriteError, keeps the old file and leaves nothing behind.
 */
export function writeFileAtomic(file: string, text: string | Uint8Array, mode = 0o600): void {
  const part = `${file}.part-${process.pid}`;
  try {
    writePart(file, part, text, mode);
  } catch (error) {
    removePart(part);
    const code = systemCode(error);
    throw code === null ? error : new FileWriteError(file, code, error);
  }
  fsyncFolder(dirname(file));
}

function writePart(file: string, part: string, text: string | Uint8Array, mode: number): void {
  makeFolder(dirname(file));
  const handle = openSync(part, "w", mode);
  try {
    const bytes = typeof text === "string" ? Buffer.from(text) : text;
    for (let done = 0; done < bytes.length;) done += writeSync(handle, bytes, done);
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
  renameSync(part, file);
}

function removePart(part: string): void {
  try {
    unlinkSync(part);
  } catch {
    // It was never created, or can't be removed either.
  }
}
