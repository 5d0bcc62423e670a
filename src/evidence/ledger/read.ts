// A ledger as it is read: the folder's own, one merged from several, or a redacted copy.
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { CRLF_PROBLEM, hasCrlf, withLf } from "../../core/line-ends.ts";
import { ledgerFile } from "../../journal/ledger.ts";
import { isMerged, type LedgerEntry, type ReadLine, readChain } from "../../journal/ledger-chain.ts";
import { type Message, messageText } from "../../text/say.ts";
import { isFolder } from "../../util/files/is-folder.ts";
import { downloadedLedgers, LEDGERS_FOLDER, mergeDownloaded } from "./downloaded.ts";
import { readMerged } from "./merge.ts";

export interface LedgerRead {
  readonly entries: readonly LedgerEntry[];
  /** The same, each with the digest of its line. */
  readonly lines: readonly ReadLine[];
  readonly head: string;
  /** What does not hold, first thing first. */
  readonly problems: readonly Message[];
  /** The first of them. */
  readonly problem: Message | null;
  /** Lines of a redacted copy that count with the digest they state. */
  readonly redactedLines: number;
}

/** Name of the ledger in a redacted pack. The name decides whether marks of redaction count: within a plain ledger they are damage. */
export const REDACTED_LEDGER = "ledger.redacted.jsonl";

/** Whether a file is a redacted copy of a ledger, by its name. */
export function isRedactedLedger(file: string): boolean {
  return basename(file).endsWith(".redacted.jsonl");
}

/** Path of the ledger to read in a folder: a bucket's ledgers/, else its own, else the redacted copy that a pack holds instead, else where its own would be. */
export function ledgerToRead(reportsDir: string): string {
  if (downloadedLedgers(reportsDir).length > 0) return join(reportsDir, LEDGERS_FOLDER);
  const own = ledgerFile(reportsDir);
  const copy = join(reportsDir, REDACTED_LEDGER);
  return !existsSync(own) && existsSync(copy) ? copy : own;
}

/** Reads the ledger of a reports folder, a merged or redacted one too, and checks its chain; a missing one is empty. Never throws for content. */
export function readLedger(reportsDir: string): LedgerRead {
  return readLedgerFile(ledgerToRead(reportsDir));
}

/** The text at a path that `ledgerToRead` gave; empty when there is none. */
export function readLedgerText(file: string): { readonly text: string; readonly problems: readonly Message[] } {
  if (!existsSync(file)) return { text: "", problems: [] };
  return isFolder(file) ? mergeDownloaded(file) : { text: readFileSync(file, "utf8"), problems: [] };
}

/** Reads a ledger by its path, as `readLedger` does. */
export function readLedgerFile(file: string): LedgerRead {
  const { text: stored, problems: ofSources } = readLedgerText(file);
  // Read as it was written, so that a real edit still shows, and comes first.
  const text = hasCrlf(stored) ? withLf(stored) : stored;
  const redacted = isRedactedLedger(file);
  const { lines, head, problems: found, redactedLines } = isMerged(text) ? readMerged(text, redacted) : readChain(text, redacted);
  const all = [...found, ...ofSources, ...(text === stored ? [] : [CRLF_PROBLEM])];
  // Merging and reading both follow the chain of each source.
  const problems = ofSources.length === 0 ? all : [...new Map(all.map((problem) => [messageText(problem), problem])).values()];
  return { entries: lines.map(({ entry }) => entry), lines, head, problems, problem: problems[0] ?? null, redactedLines };
}
