// reports/ledger.jsonl has two chained lines for every attempt, one before it starts and one when
// it ends. It includes refused and aborted attempts, since a list of successes alone proves
// nothing.

import {
  closeSync,
  existsSync,
  fsyncSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readFileSync,
  statSync,
  writeSync,
} from "node:fs";
import { join } from "node:path";
import { createError } from "../core/errors.ts";
import { refuseCrlf } from "../core/line-ends.ts";
import type { Playbook } from "../core/playbook.ts";
import { say } from "../text/say.ts";
import { wallNow } from "../util/clock.ts";
import { sha256 } from "../util/digest.ts";
import { isObject, parseJson } from "../util/json.ts";
import { randomHex } from "../util/random.ts";
import { redactDeep } from "../util/redact.ts";
import { withFileLock } from "./file-lock.ts";
import { isMerged, type LedgerEntry, readChain } from "./ledger-chain.ts";

export type LedgerInput = Omit<LedgerEntry, "seq" | "ts" | "prev" | "salt">;

export function drillsField({ method = [] }: Partial<Playbook>): Pick<LedgerEntry, "drills"> {
  const drills = new Set(method.flatMap((step) => (step.kind === "drill" ? [step.drill] : [])));
  return drills.size === 0 ? {} : { drills: [...drills] };
}

/** Path of the ledger in a reports folder. */
export function ledgerFile(reportsDir: string): string {
  return join(reportsDir, "ledger.jsonl");
}

/**
 * Appends one line to `<reports>/ledger.jsonl` and returns the new head. Safe for concurrent
 * runners. A line left half-written by a crash is truncated first, since no fault was injected
 * based on it. Throws JOURNAL_UNWRITABLE if the line doesn't reach the disk.
 */
export function appendLedger(reportsDir: string, entry: LedgerInput): string {
  mkdirSync(reportsDir, { recursive: true });
  const file = ledgerFile(reportsDir);
  return withFileLock(`${file}.lock`, () => {
    const before = existsSync(file) ? readFileSync(file, "utf8") : "";
    refuseCrlf(file, before);
    if (isMerged(before)) {
      throw createError(
        "JOURNAL_UNWRITABLE",
        say`the ledger "${file}" was merged from several others, so runs can't write to it`,
        say`choose another folder with --reports, and merge the ledgers afterwards`,
      );
    }
    // A line that lacks only its newline is whole.
    const newline = isObject(parseJson(before.slice(before.lastIndexOf("\n") + 1))) ? "\n" : "";
    const { head, nextSeq, torn } = readChain(before + newline);
    const text = JSON.stringify({
      seq: nextSeq,
      ts: wallNow().toISOString(),
      ...redactDeep(entry),
      prev: head,
      salt: randomHex(8),
    } satisfies LedgerEntry);
    const completeBytes = before === "" ? 0 : statSync(file).size - Buffer.byteLength(torn);
    try {
      writeLine(file, completeBytes, `${newline}${text}\n`);
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      throw createError(
        "JOURNAL_UNWRITABLE",
        say`the ledger "${file}" cannot be written: ${why}`,
        say`free some space or choose another folder with --reports`,
        error,
      );
    }
    return sha256(text);
  });
}

/** Writes a line at `offset`, and truncates the file back to it on failure. */
function writeLine(file: string, offset: number, line: string): void {
  const handle = openSync(file, "a", 0o600);
  try {
    ftruncateSync(handle, offset);
    const bytes = Buffer.from(line);
    try {
      for (let done = 0; done < bytes.length;) done += writeSync(handle, bytes, done);
      fsyncSync(handle);
    } catch (error) {
      ftruncateSync(handle, offset);
      throw error;
    }
  } finally {
    closeSync(handle);
  }
}
