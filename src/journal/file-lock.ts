// A lock between processes, so that two of them never append to the same file, such as the ledger,
// at once.
import { createError } from "../core/errors.ts";
import { say } from "../text/say.ts";
import { takeLock } from "../util/files/kernel-lock.ts";

const ATTEMPTS = 200;

/** Runs a short synchronous piece of work under a lock, which the kernel frees if its holder dies. */
export function withFileLock<T>(file: string, work: () => T): T {
  using held = takeLock(`${file}.kernel.lock`, ATTEMPTS);
  if (held === null)
    throw createError(
      "LOCKED",
      say`"${file}" is locked by another process`,
      say`see: firedrill status`,
    );
  return work();
}
