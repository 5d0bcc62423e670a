// reports/ledger.jsonl: two chained lines for every attempt, one before it starts and one when it ends. Refused and aborted ones too:
// a list that only holds successes tells nobody anything.

import { closeSync, existsSync, fsyncSync, ftruncateSync, mkdirSync, openSync, readFileSync, statSync, writeSync } from "node:fs";
import { join } from "node:path";
import { errorOf } from "../core/errors.ts";
import { refuseCrlf } from "../core/line-ends.ts";
import { say } from "../text/say.ts";
import { wallNow } from "../util/clock.ts";
import { sha256 } from "../util/digest.ts";
import { withFileLock } from "./file-lock.ts";
import { isMerged, type LedgerEntry, readChain } from "./ledger-chain.ts";

export type LedgerInput = Omit<LedgerEntry, "seq" | "ts" | "prev">;

/** Path of the ledger of a reports folder: what runs write to. */
export function ledgerFile(reportsDir: string): string {
  return join(reportsDir, "ledger.jsonl");
}

/**
 * Appends one line to `<reports>/ledger.jsonl`; several runners may do so at once. Returns the new head. What a writer that died left
 * half-written is cut off first: nothing was broken on the strength of it. Throws JOURNAL_UNWRITABLE when the line is not on the disk.
 */
export function appendLedger(reportsDir: string, entry: LedgerInput): string {
  mkdirSync(reportsDir, { recursive: true });
  const file = ledgerFile(reportsDir);
  return withFileLock(`${file}.lock`, () => {
    const before = existsSync(file) ? readFileSync(file, "utf8") : "";
    refuseCrlf(file, before);
    if (isMerged(before)) {
      throw errorOf(
        "JOURNAL_UNWRITABLE",
        say`the ledger "${file}" is one merged from several: no run writes to it`,
        say`choose another folder with --reports, and merge afterwards`,
      );
    }
    const { head, nextSeq, torn } = readChain(before);
    const text = JSON.stringify({ seq: nextSeq, ts: wallNow().toISOString(), ...entry, prev: head } satisfies LedgerEntry);
    const whole = before === "" ? 0 : statSync(file).size - Buffer.byteLength(torn);
    try {
      writeLine(file, whole, `${text}\n`);
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      throw errorOf(
        "JOURNAL_UNWRITABLE",
        say`the ledger "${file}" cannot be written: ${why}`,
        say`free some space or choose another folder with --reports`,
        error,
      );
    }
    return sha256(text);
  });
}

/** Writes a line at `offset`, which becomes the file's end when that fails half-way. */
function writeLine(file: string, offset: number, line: string): void {
  const handle = openSync(file, "a", 0o600);
  try {
    ftruncateSync(handle, offset);
    const bytes = Buffer.from(line);
    try {
      for (let done = 0; done < bytes.length; ) done += writeSync(handle, bytes, done);
      fsyncSync(handle);
    } catch (error) {
      ftruncateSync(handle, offset);
      throw error;
    }
  } finally {
    closeSync(handle);
  }
}
